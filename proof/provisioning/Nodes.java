import java.io.FileInputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.utils.Exit;
import org.apache.kafka.common.utils.Time;

/** Runs one Kafka node for each properties file in one process, which ends with its standard input. */
public class Nodes {
    public static void main(String[] files) throws Exception {
        for (String file : files) {
            format(file);
            Properties properties = new Properties();
            try (FileInputStream text = new FileInputStream(file)) {
                properties.load(text);
            }
            KafkaRaftServer server = new KafkaRaftServer(KafkaConfig.fromProps(properties, false), Time.SYSTEM);
            new Thread(server::startup).start();
        }
        while (System.in.read() >= 0) countRequests(Path.of(files[0]).resolveSibling("requests"));
        Runtime.getRuntime().halt(0);
    }

    /** Writes a line `API COUNT` for each kind of request that the nodes have got. */
    private static void countRequests(Path file) throws Exception {
        MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
        StringBuilder text = new StringBuilder();
        for (ObjectName name : beans.queryNames(new ObjectName("kafka.network:name=RequestsPerSec,*"), null))
            text.append(name.getKeyProperty("request") + " " + beans.getAttribute(name, "Count") + "\n");
        Files.move(Files.writeString(file.resolveSibling("requests.new"), text), file);
    }

    /** Prepares the disk of a node. The tool ends the process unless it is stopped. */
    private static void format(String file) {
        Exit.setExitProcedure((code, message) -> {
            throw new IllegalStateException(code + " " + message);
        });
        try {
            StorageTool.main(new String[] {"format", "--ignore-formatted", "-t", "eojffXEiJXlsuG6QB6v77w", "-c", file});
        } catch (IllegalStateException exit) {
            if (!exit.getMessage().startsWith("0 ")) throw exit;
        }
        Exit.resetExitProcedure();
    }
}
