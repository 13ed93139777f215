package dev.cpgen;

import dev.cpgen.common.Client;
import dev.cpgen.common.Trouble;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.Node;

/** Prints which disks of brokers have too little room. */
public final class Disks {
    private Disks() {}

    public static void main(String[] args) {
        if (args.length != 2) {
            System.err.println("Usage: dev.cpgen.Disks CLIENT-FILE FREE-SHARE");
            System.exit(2);
        }
        double share = Double.parseDouble(args[1]);
        try (Admin admin = Admin.create(Client.read(Path.of(args[0])))) {
            Map<Integer, String> hosts = new HashMap<>();
            for (Node broker : admin.describeCluster().nodes().get()) hosts.put(broker.id(), broker.host());
            admin.describeLogDirs(hosts.keySet()).allDescriptions().get().forEach((broker, disks) -> {
                disks.forEach((path, disk) -> check(hosts.get(broker) + ": " + path, disk, share));
            });
        } catch (Exception error) {
            System.out.println("the disks cannot be checked: " + Trouble.advice(error));
        }
    }

    private static void check(String name, LogDirDescription disk, double share) {
        // Brokers do not know the size of a disk that has failed.
        if (disk.totalBytes().isEmpty() || disk.usableBytes().isEmpty()) return;
        long free = disk.usableBytes().getAsLong() >> 20;
        long wanted = (long) (disk.totalBytes().getAsLong() * share) >> 20;
        if (free < wanted) {
            System.out.println(name + " has " + free + " MiB left, and needs " + wanted
                    + ": grow this disk, or lower the retention of large topics");
        }
    }
}
