package dev.cpgen.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Reads each {@link Source}, and publishes a {@link Window} for each series in which something has happened. */
final class Sampler {
    private static final String PREFIX = "kafka.cpgen:type=Clients,name=";
    /** Clients choose their ids, so the number and the length of labels need limits. */
    static final int MOST_WINDOWS_OF_SERIES = 64;

    private static final int LONGEST_LABEL = 255;

    private final MBeanServer server;
    private final LongSupplier clock;
    private final List<Source> sources = Source.all();
    /** By series, and by the labels. */
    private final Map<String, Map<String, Window>> windows = new HashMap<>();

    private Map<String, Double> totals = new HashMap<>();
    private Map<String, Double> earlierTotals = Map.of();
    private long lastSample;

    Sampler(MBeanServer server, LongSupplier clock) {
        this.server = server;
        this.clock = clock;
        lastSample = clock.getAsLong();
    }

    void sample() throws JMException {
        dropQuietWindows();
        earlierTotals = totals;
        totals = new HashMap<>();
        for (Source source : sources) {
            Map<String, Double> values = new HashMap<>();
            for (ObjectName bean : server.queryNames(new ObjectName(source.pattern), null)) {
                double value = "NONE".equals(bean.getKeyProperty("error")) ? Double.NaN : read(source, bean);
                if (Double.isFinite(value) && (value > 0 || source.type == Source.Type.TIMER))
                    values.merge(labels(source, bean), value, Double::sum);
            }
            for (Map.Entry<String, Double> value : values.entrySet())
                add(source.series, value.getKey(), source.type == Source.Type.COUNT, value.getValue());
        }
        long now = clock.getAsLong();
        add("Seconds", "", true, (double) (now - lastSample));
        lastSample = now;
    }

    /** Returns NaN if there is no sample. */
    private double read(Source source, ObjectName bean) {
        double value = number(bean, source.attribute);
        if (source.type == Source.Type.GAUGE) return value;
        if (source.type == Source.Type.COUNT) return growth(bean + source.attribute, value);
        // A request between two reads would skew the sum by the mean of all earlier ones, which the median absorbs.
        double count = number(bean, "Count");
        return Math.max(0, growth(bean + "Sum", value * count)) / growth(bean + "Count", count);
    }

    /** Kafka registers most meters at their first event. */
    private double growth(String key, double total) {
        totals.put(key, total);
        return total - earlierTotals.getOrDefault(key, 0.0);
    }

    private double number(ObjectName bean, String attribute) {
        try {
            Object value = server.getAttribute(bean, attribute);
            return value instanceof Number ? ((Number) value).doubleValue() : Double.NaN;
        } catch (JMException | JMRuntimeException gone) {
            return Double.NaN;
        }
    }

    /** Returns `,KEY=VALUE` for each label. The values are percent-encoded, so that none can add a key. */
    private static String labels(Source source, ObjectName bean) {
        StringBuilder labels = new StringBuilder();
        for (String key : source.labels) {
            String value = bean.getKeyProperty(key);
            if (value == null) continue;
            if (value.startsWith("\"")) value = ObjectName.unquote(value);
            String encoded = URLEncoder.encode(value.substring(0, Math.min(value.length(), LONGEST_LABEL)), UTF_8);
            labels.append(',')
                    .append(key)
                    .append('=')
                    .append(encoded.replace("+", "%20").replace("*", "%2A"));
        }
        return labels.toString();
    }

    private void add(String series, String labels, boolean isCount, double value) throws JMException {
        Map<String, Window> ofSeries = windows.computeIfAbsent(series, none -> new HashMap<>());
        if (ofSeries.containsKey(labels)) {
            ofSeries.get(labels).add(value);
        } else if (ofSeries.size() < MOST_WINDOWS_OF_SERIES) {
            Window window = new Window(clock, isCount);
            window.add(value);
            ofSeries.put(labels, window);
            server.registerMBean(window, new ObjectName(PREFIX + series + labels));
        }
    }

    private void dropQuietWindows() throws JMException {
        for (String series : windows.keySet()) {
            Map<String, Window> ofSeries = windows.get(series);
            for (String labels : List.copyOf(ofSeries.keySet())) {
                if (ofSeries.get(labels).getSamples() > 0) continue;
                ofSeries.remove(labels);
                server.unregisterMBean(new ObjectName(PREFIX + series + labels));
            }
        }
    }
}
