package dev.cpgen.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

final class LagsTest {
    /** Remembers the longest text that it has got at once. */
    private static final class Page extends StringWriter {
        int longest;

        @Override
        public void write(String text) {
            longest = Math.max(longest, text.length());
            super.write(text);
        }
    }

    @Test
    void aLargePageIsWrittenInSmallPieces() throws IOException {
        Lags lags = new Lags();
        for (int group = 0; group < 1000; group++) {
            Lags.Behind behind = new Lags.Behind("g" + group, "orders");
            for (int partition = 0; partition < 3; partition++) behind.partitions.put(partition, 7L);
            behind.records = 21;
            lags.topics.add(behind);
            lags.members.put(behind.group, 2);
        }
        Page page = new Page();
        lags.write(page);
        String text = page.toString();
        assertEquals(5 * 2 + 1000 * (4 + 3), text.lines().count());
        assertTrue(
                text.contains("\nkminion_kafka_consumer_group_topic_lag{group_id=\"g9\",topic_name=\"orders\"} 21\n"));
        assertTrue(text.contains("_partition_lag{group_id=\"g9\",topic_name=\"orders\",partition_id=\"2\"} 7\n"));
        assertTrue(page.longest > 0 && page.longest < 500, "one piece has " + page.longest);
    }
}
