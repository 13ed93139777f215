package dev.cpgen.traffic;

import java.util.ArrayList;
import java.util.List;

/** The MBeans of Kafka from which a series comes. src/observe/traffic.rs reads the series. */
final class Source {
    enum Type {
        /** A total, of which a sample is the growth. */
        COUNT,
        /** A histogram, of which a sample is the mean of its new values. */
        TIMER,
        GAUGE
    }

    private static final String REQUESTS = "kafka.network:type=RequestMetrics,name=";
    private static final String TOPICS = "kafka.server:type=BrokerTopicMetrics,name=";
    private static final String SOCKETS = "kafka.server:type=socket-server-metrics,listener=*";
    private static final String PROCESSORS = SOCKETS + ",networkProcessor=*";

    /** Its name, and any fixed labels. */
    final String series;

    final Type type;
    final String pattern;
    final String attribute;
    /** The keys of the MBeans that stay. Counts that differ only in other keys are added. */
    final List<String> labels;

    private Source(String series, Type type, String pattern, String attribute, String... labels) {
        this.series = series;
        this.type = type;
        this.pattern = pattern;
        this.attribute = attribute;
        this.labels = List.of(labels);
    }

    static List<Source> all() {
        List<Source> all = new ArrayList<>();
        all.add(new Source("Errors", Type.COUNT, REQUESTS + "ErrorsPerSec,*", "Count", "request", "error"));
        for (String name : List.of("BytesIn", "BytesOut", "MessagesIn", "ReplicationBytesIn"))
            all.add(new Source(name, Type.COUNT, TOPICS + name + "PerSec", "Count"));
        for (String name : List.of("BytesRejected", "FailedProduceRequests"))
            all.add(new Source(name, Type.COUNT, TOPICS + name + "PerSec,topic=*", "Count", "topic"));
        for (String phase : List.of("Total", "RequestQueue", "Local", "Remote", "ResponseQueue", "ResponseSend"))
            all.add(new Source(
                    "WriteTime,phase=" + phase, Type.TIMER, REQUESTS + phase + "TimeMs,request=Produce", "Mean"));
        for (String attribute : List.of("failed-authentication-total", "failed-reauthentication-total"))
            all.add(new Source("FailedLogins", Type.COUNT, PROCESSORS, attribute, "listener"));
        all.add(new Source("ClosedConnections", Type.COUNT, PROCESSORS, "connection-close-total"));
        for (String quota : List.of("Produce", "Fetch", "Request", "ControllerMutation")) {
            String pattern = "kafka.server:type=" + quota + ",*";
            all.add(new Source("Throttled,quota=" + quota, Type.GAUGE, pattern, "throttle-time", "user", "client-id"));
        }
        for (String attribute : List.of("connection-accept-throttle-time", "ip-connection-accept-throttle-time"))
            all.add(new Source("Throttled,quota=Connection", Type.GAUGE, SOCKETS, attribute, "listener"));
        return all;
    }
}
