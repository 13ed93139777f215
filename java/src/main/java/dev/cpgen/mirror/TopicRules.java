package dev.cpgen.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What a mirror does with each topic property: the table in src/model/mirror/properties.tsv. */
public final class TopicRules {
    static final List<String[]> ROWS = read();

    /** The properties of which a copy gets the effective value of its source. */
    public static final List<String> KEPT = treated("kept");

    static final List<String> WITHHELD = treated("withheld");
    static final List<String> RAISED = treated("raised");
    /** The values with which a topic takes any record, unchanged. */
    static final Map<String, String> RELAXED = ROWS.stream()
            .filter(row -> !row[2].equals("-"))
            .collect(Collectors.toUnmodifiableMap(row -> row[0], row -> row[2]));

    private TopicRules() {}

    public static boolean isRelaxed(String property, String value) {
        return value != null && value.equals(RELAXED.get(property));
    }

    private static List<String> treated(String how) {
        return ROWS.stream()
                .filter(row -> row[1].equals(how))
                .map(row -> row[0])
                .collect(Collectors.toList());
    }

    private static List<String[]> read() {
        try (InputStream table = TopicRules.class.getResourceAsStream("properties.tsv")) {
            return new String(table.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split("\t", -1))
                    .collect(Collectors.toList());
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }
}
