package dev.cpgen.operations;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.Node;

/** A share of each disk of each broker is free. */
public final class FreeSpace implements Check {
    private final Properties client;
    private final double share;

    public FreeSpace(Properties client, double share) {
        this.client = client;
        this.share = share;
    }

    @Override
    public List<String> reasons() throws ExecutionException, InterruptedException {
        List<String> reasons = new ArrayList<>();
        try (Admin admin = Admin.create(client)) {
            Map<Integer, String> hosts = new HashMap<>();
            for (Node broker : admin.describeCluster().nodes().get()) hosts.put(broker.id(), broker.host());
            admin.describeLogDirs(hosts.keySet()).allDescriptions().get().forEach((broker, disks) -> {
                disks.forEach((path, disk) -> check(hosts.get(broker) + ": " + path, disk, reasons));
            });
        }
        return reasons;
    }

    private void check(String name, LogDirDescription disk, List<String> reasons) {
        // Brokers do not know the size of a disk that has failed.
        if (disk.totalBytes().isEmpty() || disk.usableBytes().isEmpty()) return;
        long free = disk.usableBytes().getAsLong() >> 20;
        long wanted = (long) (disk.totalBytes().getAsLong() * share) >> 20;
        if (free < wanted)
            reasons.add(name + " has " + free + " MiB left, and needs " + wanted
                    + ": grow this disk, or lower the retention of large topics");
    }
}
