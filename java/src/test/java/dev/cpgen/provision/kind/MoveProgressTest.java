package dev.cpgen.provision.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MoveProgressTest {
    private static final long GIB = 1L << 30;

    @Test
    void onlyMovesThatAdvancePrintALine() {
        MoveProgress progress = new MoveProgress();
        assertTrue(progress.line(4, 100 * GIB, 0).orElseThrow().contains("4, with 100.0 GiB to copy. A higher"));
        assertEquals(
                Optional.of("Partitions that still move: 4, with 90.0 GiB to copy. About 9 min left."),
                progress.line(4, 90 * GIB, 60));
        // Producers are faster than the copy.
        assertEquals(Optional.empty(), progress.line(4, 95 * GIB, 120));
        assertEquals(Optional.empty(), progress.line(4, 92 * GIB, 180));
        assertTrue(progress.line(3, 92 * GIB, 240).isPresent());
    }
}
