package dev.cpgen.balance;

import dev.cpgen.balance.Loads.Load;
import dev.cpgen.placement.Host;
import dev.cpgen.placement.Layout;
import dev.cpgen.placement.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;

/** Says which loads a plan leaves outside their bands, which disks it leaves full, and why. */
final class Imbalance {
    private final Loads loads;
    private final Layout layout;
    private final List<Host> open;

    private Imbalance(Loads loads) {
        this.loads = loads;
        layout = loads.layout;
        open = layout.hosts.stream().filter(host -> host.isOpen).collect(Collectors.toList());
    }

    /** Returns one sentence for each such load. `loads` are those after the plan. */
    static List<String> explain(Loads loads) {
        Imbalance imbalance = new Imbalance(loads);
        List<String> sentences = new ArrayList<>();
        imbalance.explain("bytes", loads.bytes, loads.layout::bytes, sentences);
        imbalance.explain("replicas", loads.count, at -> 1, sentences);
        if (imbalance.hasUnequalRacks())
            sentences.add("the brokers of a smaller rack end fuller than others, because each partition is spread"
                    + " over the racks. Give all racks the same brokers and disks");
        for (Host host : imbalance.open)
            for (Snapshot.Disk disk : host.broker.disks)
                if (disk.fill() > Host.FULL && Chart.leastFill(host.broker) <= Host.FULL)
                    sentences.add("disk " + disk.path + " of broker " + host.broker.id + " stays "
                            + Math.round(disk.fill() * 100)
                            + " % full: its replicas may not move, or fit on no other disk of the broker");
        return sentences;
    }

    private void explain(String name, Load load, IntToLongFunction weight, List<String> sentences) {
        if (open.stream().allMatch(host -> load.over(host) == 0 && load.under(host) == 0)) return;
        Host most = open.stream().max(Comparator.comparingDouble(load::ratio)).orElseThrow();
        Host least = open.stream().min(Comparator.comparingDouble(load::ratio)).orElseThrow();
        sentences.add("the " + name + " cannot be balanced within 10 %: broker " + most.broker.id + " ends with "
                + Math.round(100 * load.ratio(most)) + " % of its share, and broker " + least.broker.id + " with "
                + Math.round(100 * load.ratio(least)) + " %. " + cause(load, weight, most, least));
    }

    private String cause(Load load, IntToLongFunction weight, Host most, Host least) {
        double limit = load.band.high[most.index];
        int largest = most.held.length() - 1;
        if (largest < 0) return "Only brokers that get no replicas hold any";
        String partition = layout.partition(largest) + " has " + Amounts.bytes(layout.bytes(largest));
        if (weight.applyAsLong(largest) > limit)
            return "Partition " + partition + ", more than the share of a broker. Give its topic more partitions";
        long excluded =
                most.held.stream().filter(loads.pinned::get).mapToLong(weight).sum();
        int[] candidates = most.held.stream()
                .filter(at -> !loads.pinned.get(at) && !least.held.get(at) && weight.applyAsLong(at) > 0)
                .toArray();
        if (excluded > limit || (excluded > 0 && candidates.length == 0))
            return "The replicas of kafka.rebalance.excludedTopics may not leave broker " + most.broker.id;
        boolean fits = false;
        boolean keepsRacks = false;
        for (int at : candidates) {
            fits |= least.hasRoom(layout.bytes(at));
            keepsRacks |= layout.allows(at, layout.slot(at, most), least);
        }
        if (candidates.length > 0 && !fits)
            return "One more replica would fill the disks of broker " + least.broker.id + " beyond 80 %. Grow them";
        if (candidates.length > 0 && !keepsRacks)
            return "A move between the two would leave a partition in fewer racks";
        return "The partitions are too few or too unequal for a move to help: " + partition;
    }

    /** True if the racks alone give brokers shares that differ by more than the band. */
    private boolean hasUnequalRacks() {
        DoubleSummaryStatistics shares = open.stream()
                .mapToDouble(host -> loads.count.band.share(host.index) / loads.shares.weights[host.index])
                .summaryStatistics();
        boolean hasRacks = open.stream().anyMatch(host -> host.rack != open.get(0).rack);
        return hasRacks && shares.getMax() * (1 - Band.TOLERANCE) > shares.getMin() * (1 + Band.TOLERANCE);
    }
}
