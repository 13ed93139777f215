package dev.cpgen.balance;

import dev.cpgen.placement.Host;
import dev.cpgen.placement.Move;
import dev.cpgen.placement.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Draws the loads of each broker before and after a plan. */
public final class Chart {
    private static final int WIDTH = 20;
    private static final List<String> TITLES = List.of("bytes", "replicas", "leaders");

    private Chart() {}

    public static String of(Plan plan, long throttle) {
        Map<Integer, long[]> before = loads(plan.before);
        Map<Integer, long[]> after = loads(plan.after);
        StringBuilder text = new StringBuilder();
        for (int kind = 0; kind < TITLES.size(); kind++) {
            int column = kind;
            LongFunction<String> amount = kind == 0 ? Amounts::bytes : Long::toString;
            long most = Stream.concat(before.values().stream(), after.values().stream())
                    .mapToLong(loads -> loads[column])
                    .max()
                    .orElse(0);
            text.append(row(TITLES.get(kind), "before", "", "after", ""));
            before.forEach((broker, loads) -> {
                long had = loads[column];
                long has = after.get(broker)[column];
                text.append(row(
                        "  broker " + broker,
                        Amounts.bar(had, most, WIDTH),
                        amount.apply(had),
                        Amounts.bar(has, most, WIDTH),
                        amount.apply(has)));
            });
        }
        for (String broker : fullBrokers(plan.after)) text.append("Warning: " + broker + ", and gets no replicas.\n");
        for (Snapshot.Broker broker : plan.after.brokers)
            for (Snapshot.Disk disk : broker.disks)
                if (disk.failed)
                    text.append("Warning: disk " + disk.path + " of broker " + broker.id
                            + " has failed, so the broker gets no replicas.\n");
        for (String warning : plan.imbalances) text.append("Warning: " + warning + ".\n");
        return text + summary(plan, throttle);
    }

    static double leastFill(Snapshot.Broker broker) {
        return broker.disks.stream()
                .filter(disk -> !disk.failed)
                .mapToDouble(Snapshot.Disk::fill)
                .min()
                .orElse(0);
    }

    /** Names the brokers whose emptiest disk is beyond the limit. */
    static List<String> fullBrokers(Snapshot snapshot) {
        List<String> full = new ArrayList<>();
        for (Snapshot.Broker broker : snapshot.brokers) {
            double fill = leastFill(broker);
            if (fill > Host.FULL) full.add("broker " + broker.id + " is " + Math.round(fill * 100) + " % full");
        }
        return full;
    }

    private static String row(Object... cells) {
        return String.format(Locale.ROOT, "%-14s %-20s %10s   %-20s %10s", cells)
                        .stripTrailing() + "\n";
    }

    private static String summary(Plan plan, long throttle) {
        List<Move> moves = plan.moves();
        if (moves.isEmpty()) return "Nothing has to move.";
        int copies = moves.stream().mapToInt(move -> move.copies().size()).sum();
        long leaders = moves.stream()
                .filter(move -> move.from.replicas[0] != move.to.replicas[0])
                .count();
        return "To move: " + Amounts.bytes(plan.bytes()) + " in " + copies + " replicas, and " + leaders
                + " leaders. At " + Amounts.bytes(throttle) + "/s for each broker, the copying takes about "
                + Amounts.time(plan.seconds(throttle)) + ".";
    }

    /** Returns bytes, replicas and preferred leaders by broker. */
    static Map<Integer, long[]> loads(Snapshot snapshot) {
        Map<Integer, long[]> loads = new TreeMap<>();
        for (Snapshot.Broker broker : snapshot.brokers) loads.put(broker.id, new long[TITLES.size()]);
        for (Snapshot.Partition partition : snapshot.partitions) {
            for (int broker : partition.replicas) {
                loads.get(broker)[0] += partition.bytes;
                loads.get(broker)[1]++;
            }
            loads.get(partition.replicas[0])[2]++;
        }
        return loads;
    }
}
