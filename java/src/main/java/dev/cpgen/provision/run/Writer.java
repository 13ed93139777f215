package dev.cpgen.provision.run;

import dev.cpgen.common.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ResourceNotFoundException;

/** Makes the changes that a run may make, each request under the lock. It only reports the others. */
public final class Writer {
    /**
     * A request adds about this many records to the metadata of Kafka. Controllers refuse more than 10,000, and smaller
     * requests end before their timeout.
     */
    private static final int REQUEST = 2000;

    private final Report report;
    private final Runnable fence;
    private final boolean readsBack;

    Writer(Report report, Runnable fence) {
        this(report, fence, false);
    }

    private Writer(Report report, Runnable fence, boolean readsBack) {
        this.report = report;
        this.fence = fence;
        this.readsBack = readsBack;
    }

    /** Returns a writer whose entries are done only when a later round finds no difference. */
    public Writer readingBack() {
        return new Writer(report, fence, true);
    }

    /** A call that changes something. */
    public interface Action {
        void run() throws Exception;
    }

    /** A request to Kafka that consists of a part for each entry. Its answers have their names. */
    public interface Request<T> {
        Map<String, ? extends KafkaFuture<?>> send(Map<String, T> parts) throws Exception;
    }

    /** Makes one change. Returns true if it is made. */
    public boolean change(String name, Change<Action> change) throws Exception {
        Request<Action> request = parts -> {
            change.part.run();
            return Map.of(name, KafkaFuture.completedFuture(null));
        };
        return !change(Map.of(name, change), action -> 1, request).isEmpty();
    }

    /**
     * Makes many changes with few requests, and returns the names of the changed entries.
     *
     * @param size the number of records that a part adds to the metadata of Kafka
     */
    public <T> Set<String> change(Map<String, Change<T>> changes, ToIntFunction<T> size, Request<T> request)
            throws Exception {
        List<String> allowed = new ArrayList<>();
        changes.forEach((name, change) -> {
            if (report.mayChange(name)) allowed.add(name);
            else report.changed(name, change);
        });
        Set<String> changed = new LinkedHashSet<>();
        for (List<String> names : divide(allowed, name -> size.applyAsInt(changes.get(name).part))) {
            Map<String, T> parts = new LinkedHashMap<>();
            for (String name : names) parts.put(name, changes.get(name).part);
            fence.run();
            try {
                Map<String, ? extends KafkaFuture<?>> answers = request.send(parts);
                for (String name : names) if (await(name, changes.get(name), answers.get(name))) changed.add(name);
            } catch (ExecutionException | KafkaException | IOException | Refusal error) {
                for (String name : names) report.fail(name, error);
            }
        }
        return changed;
    }

    private boolean await(String name, Change<?> change, KafkaFuture<?> answer) throws InterruptedException {
        try {
            answer.get();
        } catch (ExecutionException error) {
            // A broker that lags may still list a credential that is deleted.
            if (!(readsBack && error.getCause() instanceof ResourceNotFoundException)) {
                report.fail(name, error);
                return false;
            }
        }
        boolean isFirst = report.changed(name, change);
        if (readsBack && isFirst) report.revisit(name);
        else if (readsBack)
            report.await(name, "the server has accepted a change, and does not show it: " + change.done);
        return true;
    }

    /** Divides entries, so that each part is small enough for one request. */
    public static List<List<String>> divide(Collection<String> names, ToIntFunction<String> size) {
        List<List<String>> parts = new ArrayList<>();
        int room = 0;
        for (String name : names) {
            room -= size.applyAsInt(name);
            if (parts.isEmpty() || room < 0) {
                parts.add(new ArrayList<>());
                room = REQUEST - size.applyAsInt(name);
            }
            parts.get(parts.size() - 1).add(name);
        }
        return parts;
    }

    /** Returns all items of all parts, each once: two entries may have the same principal. */
    public static <T> List<T> flatten(Map<String, ? extends Collection<T>> parts) {
        return parts.values().stream().flatMap(Collection::stream).distinct().collect(Collectors.toList());
    }

    /** Returns one answer for each entry whose part has several items. */
    public static <T> Map<String, KafkaFuture<Void>> join(
            Map<String, ? extends Collection<T>> parts, Function<T, KafkaFuture<?>> answer) {
        Map<String, KafkaFuture<Void>> joined = new HashMap<>();
        parts.forEach((name, items) ->
                joined.put(name, KafkaFuture.allOf(items.stream().map(answer).toArray(KafkaFuture<?>[]::new))));
        return joined;
    }
}
