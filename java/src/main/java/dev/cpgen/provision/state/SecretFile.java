package dev.cpgen.provision.state;

import dev.cpgen.common.Refusal;
import dev.cpgen.common.Scrubber;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A mounted key of a Secret. */
public final class SecretFile {
    private SecretFile() {}

    /** Reads the value of a Secret. Editors add a line break at the end. */
    public static String read(String file) {
        String text;
        try {
            text = Files.readString(Path.of(file)).replaceAll("[\\r\\n]+$", "");
        } catch (IOException error) {
            throw new Refusal(missing(Path.of(file)));
        }
        if (text.isEmpty()) throw new Refusal(file + " is empty. Write a value into the Secret that is mounted there.");
        Scrubber.remember(text);
        return text;
    }

    /** The Secrets that the state names are optional volumes, as `LOGINS/SECRET/KEY`. */
    static String missing(Path file) {
        Path logins = Path.of("/etc/cpgen/logins");
        if (!file.startsWith(logins) || file.getNameCount() != logins.getNameCount() + 2)
            return file + " cannot be read. Create the Secret that is mounted there.";
        return "There is no Secret " + file.getName(logins.getNameCount()) + " with the key " + file.getFileName()
                + ". Create it, or correct its name in the values.";
    }
}
