package dev.cpgen.mirror;

import dev.cpgen.provision.state.Endpoint;
import java.util.List;
import java.util.Set;

/** What a pod has to do for a mirror: `mirror.json`, which cpgen renders beside the jar that reads it. */
public final class Work {
    static final int FORMAT = 1;

    public int format;
    /** Chooses the code, in `Steps`. */
    public String step;
    /** The name of the mirror, which is MirrorMaker's alias of the source. */
    public String name;
    /** The name of the platform that has the copy. */
    public String platform;

    public Names topics;
    public Names groups;
    /** The source connector, the checkpoint connector and the heartbeat connector. */
    public List<String> connectors;

    public Endpoint connect;
    public long rpoSeconds;
    public boolean isSourceLost;
    public boolean discardsUncopied;
    /** The ranges of a {@link Waiver}. */
    public List<String> discards = List.of();
    /** `TOPIC:PROPERTY` for each property of a copy that the values name. */
    public Set<String> listed = Set.of();

    boolean isListed(String topic, String property) {
        return listed.contains(topic + ":" + property);
    }
}
