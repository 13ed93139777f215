package dev.cpgen.operations;

import dev.cpgen.common.Refusal;
import dev.cpgen.placement.Goal;
import dev.cpgen.provision.journal.Aborted;
import dev.cpgen.provision.journal.Journal;
import dev.cpgen.provision.journal.KafkaLog;
import dev.cpgen.provision.state.Settings.RecordTopic;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;

/** The operations that move replicas. They take turns by the lock in their record. */
final class Scaling implements AutoCloseable {
    private static final int LEASE_SECONDS = 30;

    private final Admin admin;
    private final Properties client;
    private final Operation operation;
    private Journal journal;
    private final Mover mover;

    /** Waits until all brokers serve. */
    Scaling(Admin admin, Properties client, Operation operation, LongSupplier throttle) throws InterruptedException {
        this.admin = admin;
        this.client = client;
        this.operation = operation;
        RecordTopic record = new RecordTopic();
        record.topic = operation.record;
        Check.insist(() -> {
            List<String> absent = Health.absent(admin, operation.brokers);
            if (!absent.isEmpty()) return absent;
            Set<Integer> staying = Health.serving(admin);
            staying.removeAll(operation.goal.leaving);
            journal = new Journal(KafkaLog.open(admin, client, record, staying.size(), true, this::refuse)
                    .orElseThrow());
            return List.of();
        });
        journal.startHeartbeat(LEASE_SECONDS);
        mover = new Mover(admin, journal, operation, throttle);
    }

    private void refuse(String reason) {
        throw new Refusal("The Job needs Create, Read and Write on topic " + operation.record + ": " + reason);
    }

    private void awaitLocked(Check check) throws InterruptedException {
        Check.insist(() -> journal.tryLock() ? check.reasons() : List.of("another run has the lock"));
    }

    /** Drains what leaves, and balances. If the pod has to stop, it cancels its moves and removes its throttles. */
    void move() throws InterruptedException {
        move(UnaryOperator.identity());
    }

    /** The same within a larger task. `around` gets the moves as a check, and returns the check for the whole task. */
    void move(UnaryOperator<Check> around) throws InterruptedException {
        try {
            awaitLocked(around.apply(mover));
        } catch (InterruptedException | Refusal end) {
            try {
                if (journal.tryLock()) mover.cancel();
            } catch (ExecutionException | KafkaException | Aborted error) {
                System.out.println("Moves and throttles are left for the next run: " + error.getMessage());
            }
            throw end;
        }
        if (!operation.remaining.isEmpty()) Check.insist(() -> ScaleGuard.set(operation, true));
    }

    /**
     * Throttles the copy to an empty disk, and then gives the record its replicas. It also removes that throttle if the pod has
     * to stop.
     */
    void refill(LongSupplier throttle) throws InterruptedException {
        Refill refill = new Refill(admin, journal, throttle);
        try {
            Check.insist(refill);
            Check.insist(new RecordReplicas(admin, operation.record));
        } catch (InterruptedException | Refusal end) {
            try {
                if (journal.tryLock()) refill.unthrottle();
            } catch (ExecutionException | KafkaException | Aborted error) {
                System.out.println("The throttle is left for the next run: " + error.getMessage());
            }
            throw end;
        }
    }

    /** Cancels what runs have begun: moves, throttles and cordons. */
    void cancel() throws InterruptedException {
        Check.insist(() -> ScaleGuard.set(operation, false));
        awaitLocked(() -> {
            new Cordons(admin, journal).follow(new Goal());
            return mover.cancel();
        });
    }

    /** Ends the removal of brokers and disks: waits until they are gone, checks them once more, and unregisters them. */
    void release() throws InterruptedException {
        Goal goal = operation.goal;
        Check.insist(() -> Health.serving(admin).stream()
                .filter(goal.leaving::contains)
                .map(broker -> "broker " + broker + " still runs")
                .collect(Collectors.toList()));
        Check.insist(this::keptDisks);
        goal.leavingDisks.clear();
        // A cordon that names a missing path lets the broker refuse throttles.
        awaitLocked(() -> {
            new Cordons(admin, journal).follow(goal);
            return List.of();
        });
        goal.balance = false;
        awaitLocked(mover);
        // Brokers on ZooKeeper unregister by stopping.
        if (!operation.controllers.isEmpty()) awaitLocked(this::unregister);
        Check.insist(() -> ScaleGuard.set(operation, false));
    }

    private List<String> keptDisks() throws ExecutionException, InterruptedException {
        Goal goal = operation.goal;
        return admin.describeLogDirs(goal.leavingDisks.keySet()).allDescriptions().get().entrySet().stream()
                .filter(broker ->
                        broker.getValue().keySet().stream().anyMatch(path -> goal.leaves(broker.getKey(), path)))
                .map(broker -> "broker " + broker.getKey() + " still has its old disks")
                .collect(Collectors.toList());
    }

    private List<String> unregister() throws ExecutionException, InterruptedException {
        Cordons cordons = new Cordons(admin, journal);
        for (int broker : operation.goal.leaving) {
            if (cordons.has(broker)) {
                try (Admin controllers = Operations.toControllers(operation, client)) {
                    cordons.lift(broker, controllers);
                }
            }
            try {
                admin.unregisterBroker(broker).all().get();
            } catch (ExecutionException error) {
                if (!(error.getCause() instanceof BrokerIdNotRegisteredException)) throw error;
            }
            System.out.println("Broker " + broker + " is empty and unregistered.");
        }
        return List.of();
    }

    @Override
    public void close() {
        journal.unlock();
        journal.close();
    }
}
