package dev.cpgen.operations;

import dev.cpgen.placement.Goal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a Job has to do: `operation.json`, which cpgen renders beside the jar that reads it. */
public final class Operation {
    public static final int FORMAT = 1;

    public int format;
    /** Chooses the code, in `Operations`. */
    public String kind;
    /** The ids of the brokers that must be there. */
    public Set<Integer> brokers = new TreeSet<>();
    /** The addresses of the controllers that must be there, by id. */
    public Map<Integer, String> controllers = new TreeMap<>();

    public Goal goal = new Goal();
    /** The topic with the lock, and with the throttles and cordons that runs have set. */
    public String record;

    /** The listeners that must lose their clients, or that all controllers must have. */
    public List<String> listeners = new ArrayList<>();
    /** The names of the brokers' pods. */
    public List<String> hosts = new ArrayList<>();
    /** Null if nodes have no Jolokia. */
    public Integer jolokiaPort;

    /** What the Job that carries replication has to reach. */
    public ReplicationGoal replication;

    /** The stage of a migration to KRaft. */
    public Migration.Spec migration;

    /** What a backup stops and takes. */
    public Backup.Spec backup;

    /** What the new pods of a takeover will get. */
    public List<Takeover.Group> takeover = new ArrayList<>();
    /** The names of the risks that the user has accepted for the plan. */
    public Set<String> accepted = new TreeSet<>();

    /** The ConfigMap of the scale guard. Null if there is no guard. */
    public String guard;
    /** The number of brokers that each StatefulSet keeps. */
    public Map<String, Integer> remaining = new TreeMap<>();
}
