package dev.cpgen.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class SamplerTest {
    public interface MeterMBean {
        long getCount();

        double getMean();
    }

    public static final class Meter implements MeterMBean {
        long count;
        double sum;

        @Override
        public long getCount() {
            return count;
        }

        @Override
        public double getMean() {
            return count == 0 ? 0 : sum / count;
        }
    }

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private long now;
    private final Sampler sampler = new Sampler(server, () -> now);

    private Meter meter(String name) throws JMException {
        Meter meter = new Meter();
        server.registerMBean(meter, new ObjectName(name));
        return meter;
    }

    private void pass(int samples) throws JMException {
        for (int sample = 0; sample < samples; sample++) {
            now += 5;
            sampler.sample();
        }
    }

    private Set<ObjectName> windows(String series) throws JMException {
        return server.queryNames(new ObjectName("kafka.cpgen:name=" + series + ",*"), null);
    }

    private Object read(String series, String attribute) throws JMException {
        return server.getAttribute(windows(series).iterator().next(), attribute);
    }

    @Test
    void anErrorHasItsAgeAndEndsAfterAMinute() throws JMException {
        String errors = "kafka.network:type=RequestMetrics,name=ErrorsPerSec,request=Produce,error=";
        meter(errors + "NONE").count = 1000;
        Meter refused = meter(errors + "MESSAGE_TOO_LARGE");
        refused.count = 3;
        pass(4);
        refused.count = 5;
        pass(3);
        assertEquals(1, windows("Errors").size());
        assertEquals(
                List.of(5.0, 2, 10L, 20L),
                List.of(
                        read("Errors", "Value"),
                        read("Errors", "Samples"),
                        read("Errors", "Age"),
                        read("Errors", "Span")));
        pass(10);
        assertEquals(Set.of(), windows("Errors"));
        assertEquals(60.0, read("Seconds", "Value"));
        refused.count = 6;
        pass(1);
        assertEquals(List.of(1.0, 0L), List.of(read("Errors", "Value"), read("Errors", "Span")));
    }

    @Test
    void aQuickWriteEndsSlowOnes() throws JMException {
        Meter writes = meter("kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce");
        for (double millis : new double[] {900, 900, 900, 4}) {
            writes.count += 8;
            writes.sum += 8 * millis;
            pass(1);
            assertEquals(millis, (double) read("WriteTime", "Value"), 0.01);
        }
    }

    @Test
    void oneStallDoesNotMakeWritesSlow() throws JMException {
        Meter writes = meter("kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce");
        for (double millis : new double[] {4, 9000, 4}) {
            writes.count += 8;
            writes.sum += 8 * millis;
            pass(2);
        }
        assertEquals(4, (double) read("WriteTime", "Value"), 0.01);
        assertEquals(3, read("WriteTime", "Samples"));
    }

    @Test
    void labelsStayTextAndAreLimited() throws JMException {
        String rejected = "kafka.server:type=BrokerTopicMetrics,name=BytesRejectedPerSec,topic=";
        meter(rejected + ObjectName.quote("a,name=* \"?\n")).count = 1;
        pass(1);
        assertEquals(
                "a%2Cname%3D%2A%20%22%3F%0A",
                windows("BytesRejected").iterator().next().getKeyProperty("topic"));
        for (int topic = 0; topic < 1000; topic++) meter(rejected + topic).count = 1;
        pass(1);
        assertEquals(Sampler.MOST_WINDOWS_OF_SERIES, windows("BytesRejected").size());
    }
}
