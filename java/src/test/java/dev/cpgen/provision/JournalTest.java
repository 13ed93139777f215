package dev.cpgen.provision;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.cpgen.common.Refusal;
import dev.cpgen.provision.journal.Aborted;
import dev.cpgen.provision.journal.Applied;
import dev.cpgen.provision.journal.Journal;
import dev.cpgen.provision.journal.Lock;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Topic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The lock, and the format of the record. */
final class JournalTest {
    private final FakeKafka kafka = new FakeKafka();
    private final Journal first = new Journal(kafka.log());
    private final Journal second = new Journal(kafka.log());

    @Test
    void writersTakeTurnsInOrder() {
        Journal third = new Journal(kafka.log());
        assertTrue(first.tryLock());
        for (int ticks = 0; ticks < 3 * Lock.TICKS; ticks++) {
            assertFalse(second.tryLock() || third.tryLock());
            List.of(third, second, first).forEach(Journal::tick);
            kafka.compact();
        }
        first.unlock();
        assertFalse(first.tryLock() || third.tryLock());
        assertTrue(second.tryLock());
    }

    @Test
    void aWriterThatWakesAfterItsLeaseIsFenced() {
        assertTrue(first.tryLock());
        for (int ticks = 0; ticks <= Lock.TICKS; ticks++) {
            assertFalse(second.tryLock());
            second.tick();
        }
        assertTrue(second.tryLock());
        second.unlock();
        assertThrows(Aborted.class, () -> first.write("topics", Map.of("a", new Applied())));
        assertNull(first.get("topics", "a"));
    }

    @Test
    void format1IsRead() {
        store("index/", "{'format':1,'value':{'seenAt':7,'scopes':{'shop':{'id':'shop@7','state':'c','owns':['s']}}}}");
        store(
                "topics/a",
                "{'format':1,'value':{'scope':'shop@7','checksum':'c','owned':true,'id':'i','managed':['m']}}");
        first.refresh();
        Applied entry = first.get("topics", "a");
        assertEquals(
                List.of(first.scopeId("shop"), "c", true, "i", Set.of("m")),
                List.of(entry.scope, entry.checksum, entry.owned, entry.id, entry.managed));
    }

    @Test
    void newerAndForeignRecordsStopARun() {
        store("topics/a", "{'format':2}");
        assertTrue(assertThrows(Refusal.class, first::refresh).getMessage().contains("newer cpgen"));
        kafka.records.clear();
        store("topics/a", "an order");
        assertTrue(assertThrows(Refusal.class, second::refresh).getMessage().contains("recordTopic"));
    }

    /** With other checksums, an upgrade would apply every entry again, and so repair drift. */
    @Test
    void checksumsAreThoseOfFormat1() {
        assertEquals("{\"absent\":false,\"config\":{}}", Json.text(new Topic()));
        assertEquals("T1PNoYwrqgwDVLtf", Json.checksum());
    }

    private void store(String key, String value) {
        kafka.records.add(new String[] {key, value.replace('\'', '"')});
    }
}
