package dev.cpgen.mirror;

import dev.cpgen.common.Refusal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/**
 * The ranges of `--discard`, each as `TOPIC/PARTITION/FIRST-LAST/ID`. Pure.
 *
 * <p>The id is a part of the topic's id. A failback makes the topic again, so the ranges of an old plan waive nothing.
 */
final class Waiver {
    private static final Pattern RANGE = Pattern.compile("([^/]+/\\d+)/(\\d{1,18})-(\\d{1,18})/([0-9a-f]{8})");

    private final Map<String, List<long[]>> ranges = new HashMap<>();

    Waiver(List<String> texts) {
        for (String text : texts) {
            Matcher range = RANGE.matcher(text);
            if (!range.matches()) throw new Refusal("`" + text + "` is no range that a drill has printed");
            ranges.computeIfAbsent(range.group(1) + "/" + range.group(4), none -> new ArrayList<>())
                    .add(new long[] {Long.parseLong(range.group(2)), Long.parseLong(range.group(3))});
        }
    }

    /** Returns the range that waives a gap. */
    static String of(Gap gap, Uuid topic) {
        return place(gap) + "/" + gap.first + "-" + gap.last + "/" + id(topic);
    }

    boolean covers(Gap gap, Uuid topic) {
        return ranges.getOrDefault(place(gap) + "/" + id(topic), List.of()).stream()
                .anyMatch(range -> range[0] <= gap.first && gap.last <= range[1]);
    }

    private static String place(Gap gap) {
        return gap.partition.topic() + "/" + gap.partition.partition();
    }

    private static String id(Uuid topic) {
        return String.format("%08x", (int) topic.getLeastSignificantBits());
    }
}
