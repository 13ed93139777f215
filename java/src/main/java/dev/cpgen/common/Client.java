package dev.cpgen.common;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** The settings of clients of Kafka. */
public final class Client {
    private Client() {}

    public static Properties read(Path file) throws IOException {
        Properties properties = new Properties();
        try (InputStream text = Files.newInputStream(file)) {
            properties.load(text);
        }
        return properties;
    }
}
