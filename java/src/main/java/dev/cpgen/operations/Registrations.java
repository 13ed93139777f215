package dev.cpgen.operations;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * No controller that has left the quorum is still registered. Its registration would keep the metadata version from being raised
 * after the next upgrade. Kafka can delete one from the metadata version 4.4 on.
 */
final class Registrations implements Check {
    /** Deletes a registration. False if this Kafka cannot. */
    interface Deletion {
        boolean unregister(int id) throws ExecutionException, InterruptedException;
    }

    private final Admin controllers;
    private final Set<Integer> wanted;
    private final Predicate<Node> hasStopped;
    private final Deletion deletion;

    Registrations(Admin controllers, Set<Integer> wanted, Predicate<Node> hasStopped, Deletion deletion) {
        this.controllers = controllers;
        this.wanted = wanted;
        this.hasStopped = hasStopped;
        this.deletion = deletion;
    }

    static Registrations of(Admin controllers, Set<Integer> wanted) {
        return new Registrations(
                controllers, wanted, node -> Ports.isGone(node.host(), node.port()), id -> unregister(controllers, id));
    }

    @Override
    public List<String> reasons() throws ExecutionException, InterruptedException {
        List<String> reasons = new ArrayList<>();
        for (Node node : controllers.describeCluster().nodes().get()) {
            if (wanted.contains(node.id())) continue;
            if (!hasStopped.test(node))
                System.out.println("Controller " + node.id() + " stays registered, because it may still run");
            else if (deletion.unregister(node.id()))
                reasons.add("controller " + node.id() + " has stopped, and is unregistered");
            else
                System.out.println(
                        "Controller " + node.id() + " stays registered, because the metadata version is below"
                                + " 4.4. On Confluent Platform 8.4, set `kraft.metadataVersion: newest` before you upgrade again");
        }
        return reasons;
    }

    /** The program is compiled for clients that lack this method. */
    static boolean unregister(Admin controllers, int id) throws ExecutionException, InterruptedException {
        try {
            Object result =
                    Admin.class.getMethod("unregisterController", int.class).invoke(controllers, id);
            ((KafkaFuture<?>) result.getClass().getMethod("all").invoke(result)).get();
            return true;
        } catch (NoSuchMethodException older) {
            return false;
        } catch (ReflectiveOperationException error) {
            throw new ExecutionException(error.getCause() == null ? error : error.getCause());
        } catch (ExecutionException error) {
            if (error.getCause() instanceof UnsupportedVersionException) return false;
            throw error;
        }
    }
}
