package dev.cpgen.provision.journal;

import java.util.HashMap;
import java.util.Map;

/** Serves one process where Kafka cannot store the record. A new session reads it from its beginning. */
public final class MemoryLog implements Log {
    private final Map<String, String> compacted = new HashMap<>();
    private boolean isRead;

    @Override
    public void read(Reader reader) {
        if (!isRead) compacted.forEach((key, value) -> reader.accept(0, key, value));
        isRead = true;
    }

    @Override
    public void append(Map<String, String> records, Reader reader) {
        read(reader);
        records.forEach((key, value) -> {
            compacted.compute(key, (same, old) -> value);
            reader.accept(0, key, value);
        });
    }

    @Override
    public boolean isDurable() {
        return false;
    }

    @Override
    public void close() {
        isRead = false;
    }
}
