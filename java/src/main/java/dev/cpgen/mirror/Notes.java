package dev.cpgen.mirror;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;

/** The limits that a failover gives to the copies. They wait in a topic of the target, because the source may be lost by then. */
final class Notes {
    /** The beginning of the keys for the limits of sources. */
    static final String SOURCE = "source/";
    /** The same for topics that had `LogAppendTime` before they became copies. */
    static final String FORMER = "former/";

    private static final int FORMAT = 1;
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private final Store store;
    private final String topic;
    private final Map<String, String> written = new HashMap<>();

    Notes(Store store, String mirror) {
        this.store = store;
        topic = topic(mirror);
    }

    static String topic(String mirror) {
        return "__cpgen-copies-" + mirror;
    }

    /** Stores the limits of topics, unless this object has stored the same. */
    void write(String kind, Map<String, Limits> topics) throws ExecutionException, InterruptedException {
        Map<String, String> changed = new HashMap<>();
        topics.forEach((name, limits) -> {
            limits.format = FORMAT;
            String json = JSON.valueToTree(limits).toString();
            if (!json.equals(written.get(kind + name))) changed.put(kind + name, json);
        });
        if (!changed.isEmpty()) store.write(topic, changed);
        written.putAll(changed);
    }

    /** Returns null if there is no note, or if it has another format. */
    static Limits parse(String json) {
        try {
            Limits limits = json == null ? null : JSON.readValue(json, Limits.class);
            return limits != null && limits.format == FORMAT ? limits : null;
        } catch (JsonProcessingException error) {
            return null;
        }
    }
}
