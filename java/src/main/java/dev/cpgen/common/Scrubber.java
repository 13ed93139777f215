package dev.cpgen.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes secrets from what servers say. It works as `src/passwords/text.rs` does, with the same patterns. */
public final class Scrubber {
    private static final String REDACTED = "(redacted)";
    /** Shorter values are also ordinary words and numbers. */
    private static final int SHORTEST = 6;

    private static final List<Pattern> BEFORE = patterns("before ");
    private static final List<Pattern> GROUP = patterns("group ");
    private static final List<Pattern> KEEP = patterns("keep ");
    private static final Set<String> KNOWN = ConcurrentHashMap.newKeySet();

    private Scrubber() {}

    /** Notes the value of a Secret: a password, `NAME:PASSWORD` or a JAAS line. */
    public static void remember(String value) {
        List<String> forms = new ArrayList<>(List.of(value, value.substring(value.indexOf(':') + 1)));
        forms.add(Base64.getEncoder().encodeToString(value.getBytes(UTF_8)));
        BitSet secrets = secrets(value);
        for (int start = secrets.nextSetBit(0); start >= 0; start = secrets.nextSetBit(secrets.nextClearBit(start)))
            forms.add(value.substring(start, secrets.nextClearBit(start)));
        forms.removeIf(form -> form.length() < SHORTEST);
        KNOWN.addAll(forms);
    }

    /** Returns the answer of a server without what looks like a secret, and without the remembered ones. */
    public static String scrub(String text) {
        BitSet secrets = secrets(text);
        for (String known : KNOWN) {
            for (int at = text.indexOf(known); at >= 0; at = text.indexOf(known, at + known.length()))
                secrets.set(at, at + known.length());
        }
        return masked(text, secrets);
    }

    /**
     * Removes what looks like a secret from all output, also from that of libraries and uncaught exceptions. It leaves the
     * remembered values: if a password is also the name of a topic, a mask in a known line would tell it.
     */
    public static void guardOutput() {
        System.setOut(guarded(System.out));
        System.setErr(guarded(System.err));
    }

    static PrintStream guarded(PrintStream target) {
        return new PrintStream(new OutputStream() {
            private final ByteArrayOutputStream line = new ByteArrayOutputStream();

            @Override
            public void write(int one) {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int start, int length) {
                line.write(bytes, start, length);
                if (length == 0 || bytes[start + length - 1] != '\n') return;
                // This encoding keeps every byte.
                String text = line.toString(ISO_8859_1);
                line.reset();
                byte[] scrubbed = masked(text, secrets(text)).getBytes(ISO_8859_1);
                target.write(scrubbed, 0, scrubbed.length);
                target.flush();
            }
        });
    }

    private static String masked(String text, BitSet secrets) {
        StringBuilder masked = new StringBuilder();
        boolean isMasked = false;
        for (int at = 0; at < text.length(); at++) {
            boolean isSecret = secrets.get(at) && !isBreak(text.charAt(at));
            if (!isSecret) masked.append(text.charAt(at));
            else if (!isMasked) masked.append(REDACTED);
            isMasked = isSecret;
        }
        return masked.toString();
    }

    static BitSet secrets(CharSequence text) {
        BitSet kept = new BitSet();
        BitSet secrets = new BitSet();
        for (Pattern pattern : KEEP) {
            for (Matcher match = pattern.matcher(text); match.find(); ) kept.set(match.start(), match.end());
        }
        for (Pattern pattern : GROUP) {
            for (Matcher match = pattern.matcher(text); match.find(); ) {
                if (!kept.get(match.start(1))) secrets.set(match.start(1), match.end(1));
            }
        }
        for (Pattern pattern : BEFORE) {
            int done = 0;
            for (Matcher match = pattern.matcher(text); match.find(); ) {
                if (match.end() >= done && !kept.get(match.end())) done = markValue(text, match.end(), secrets);
            }
        }
        return secrets;
    }

    /** Marks the value that begins at `start`, without its quotes, and returns its end. */
    private static int markValue(CharSequence text, int start, BitSet secrets) {
        int escapes = 0;
        while (start + escapes < text.length() && text.charAt(start + escapes) == '\\') escapes++;
        char open = start + escapes < text.length() ? text.charAt(start + escapes) : ' ';
        boolean isQuoted = open == '"' || open == '\'' || (open == '{' && escapes == 0);
        char close = open == '{' ? '}' : open;
        int first = isQuoted ? start + escapes + 1 : start;
        int end = first;
        for (int backslashes = 0; end < text.length(); end++) {
            char next = text.charAt(end);
            if (isBreak(next) || (!isQuoted && (next == ' ' || next == '\t'))) break;
            boolean isEnd = isQuoted
                    ? next == close && backslashes % (2 * escapes + 2) == escapes
                    : next == '"' || (next == 'n' && backslashes == 1);
            if (isEnd) {
                end -= isQuoted ? escapes : backslashes;
                break;
            }
            backslashes = next == '\\' ? backslashes + 1 : 0;
        }
        secrets.set(first, end);
        return end;
    }

    private static boolean isBreak(char character) {
        return character == '\n' || character == '\r';
    }

    private static List<Pattern> patterns(String kind) {
        List<Pattern> patterns = new ArrayList<>();
        try (InputStream file = Scrubber.class.getResourceAsStream("patterns.txt")) {
            String name = "";
            for (String line : new String(file.readAllBytes(), UTF_8).split("\\R", -1)) {
                if (line.startsWith("name ")) name = line.substring("name ".length());
                if (line.startsWith(kind))
                    patterns.add(Pattern.compile(
                            "(?i)" + line.substring(kind.length()).replace("<name>", name)));
            }
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
        return patterns;
    }
}
