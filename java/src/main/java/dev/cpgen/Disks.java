package dev.cpgen;

import dev.cpgen.common.Client;
import dev.cpgen.common.Trouble;
import dev.cpgen.operations.FreeSpace;
import java.nio.file.Path;

/** Prints which disks of brokers have too little room. Users' copies of an earlier `kraft/migration.sh` call it. */
public final class Disks {
    private Disks() {}

    public static void main(String[] args) {
        if (args.length != 2) {
            System.err.println("Usage: dev.cpgen.Disks CLIENT-FILE FREE-SHARE");
            System.exit(2);
        }
        double share = Double.parseDouble(args[1]);
        try {
            new FreeSpace(Client.read(Path.of(args[0])), share).reasons().forEach(System.out::println);
        } catch (Exception error) {
            System.out.println("the disks cannot be checked: " + Trouble.advice(error));
        }
    }
}
