package dev.cpgen.provision.journal;

import java.util.Map;

/** One partition with keys and values. A null value deletes its key. Errors that may pass are {@link Aborted}. */
public interface Log {
    /** Gets each record once, in order. */
    interface Reader {
        void accept(long offset, String key, String value);
    }

    /** Reads to the end. */
    void read(Reader reader);

    /** Writes records, and reads at least up to the last of them. */
    void append(Map<String, String> records, Reader reader);

    /** True if other runs see it. */
    boolean isDurable();

    /** Ends a session. */
    void close();
}
