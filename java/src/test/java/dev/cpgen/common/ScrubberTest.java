package dev.cpgen.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.provision.state.SecretFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScrubberTest {
    @Test
    void theExamplesLoseExactlyTheirSecrets() throws IOException {
        List<String> examples = Files.readAllLines(Path.of("../tests/passwords/examples.txt"));
        assertTrue(examples.size() > 50);
        for (String line : examples) {
            String example = line.replace('¶', '\n');
            if (example.startsWith("#")) continue;
            String scrubbed = example.replaceAll("«[^»]*»", "(redacted)");
            assertEquals(scrubbed, Scrubber.scrub(example.replaceAll("[«»]", "")));
            assertEquals(scrubbed, Scrubber.scrub(scrubbed));
        }
    }

    @Test
    void whatWasReadFromASecretNeedsNoName(@TempDir Path folder) throws IOException {
        for (String value : List.of("platform:first-word\n", "M required username=\"a\" password=\"second-word\";"))
            SecretFile.read(Files.writeString(folder.resolve("key"), value).toString());
        assertEquals(
                "(redacted), (redacted) and (redacted) are wrong for platform.",
                Trouble.advice(new Refusal(
                        "first-word, cGxhdGZvcm06Zmlyc3Qtd29yZA== and second-word are wrong for platform")));
    }

    @Test
    void shorteningCutsNoSecretFromItsName() {
        String said = Trouble.advice(new Refusal("a ".repeat(500) + "password=" + "hunter2".repeat(70)));
        assertTrue(said.endsWith("password=(redacted)."), said);
    }

    @Test
    void outputIsScrubbedAlsoIfALineComesInParts() {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        PrintStream output = Scrubber.guarded(new PrintStream(log, false, UTF_8));
        output.print("password=");
        output.println("hunter2");
        new IOException("outer", new IOException("mongodb://app:hunter2@db")).printStackTrace(output);
        String text = log.toString(UTF_8);
        assertTrue(text.startsWith("password=(redacted)\n") && text.contains("app:(redacted)@db"), text);
        assertFalse(text.contains("hunter2"), text);
    }

    @Test
    void theWorkGrowsLinearlyWithALine() {
        for (String part : List.of("password=", "://a:", "token=\"\\", "eyJ-", " ", "\\", "Invalid value ", "<a")) {
            int repeats = 2_000 / part.length();
            long few = charactersRead(part.repeat(repeats));
            long many = charactersRead(part.repeat(10 * repeats));
            // More than tenfold, because a match near the end of a line has less left to read.
            assertTrue(few < many && many <= 12 * few, "`" + part + "`: " + few + " reads, then " + many);
        }
    }

    private static long charactersRead(String line) {
        var counted = new CharSequence() {
            long reads;

            @Override
            public char charAt(int index) {
                reads++;
                return line.charAt(index);
            }

            @Override
            public int length() {
                return line.length();
            }

            @Override
            public CharSequence subSequence(int start, int end) {
                throw new UnsupportedOperationException("a part would not count its reads");
            }
        };
        Scrubber.secrets(counted);
        return counted.reads;
    }
}
