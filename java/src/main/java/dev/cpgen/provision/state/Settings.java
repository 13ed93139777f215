package dev.cpgen.provision.state;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** How a scope is provisioned. */
public final class Settings {
    /** The name of the scope. That of the platform itself is empty. */
    public String team = "";
    /** The team's prefixes, by section. */
    public Map<String, List<String>> owns = Map.of();
    /** Names that only `absent` deletes, by section. `*` matches any text. */
    public Map<String, List<String>> keep = Map.of();

    public boolean deleteUnlisted;
    public boolean repair;
    public int maxDeletions;
    public long moveThrottle;
    public int waitSeconds;
    /** How long the watcher leaves new values to their Jobs. */
    public int headStartSeconds;
    /** Files with client properties for the listeners where users authenticate, by SASL mechanism. */
    public Map<String, String> logins = Map.of();

    public boolean managedLogins;
    /** Null in format 1. */
    public RecordTopic record;

    /** Where the record is stored. */
    public static final class RecordTopic {
        public String topic;
        /** Null: up to three, as many as there are brokers. */
        public Integer replicas;
        /** How long a silent run keeps the lock. */
        public int leaseSeconds;
    }

    /** True for a team, also in format 1, which does not name it. */
    public boolean isTeam() {
        return !owns.isEmpty();
    }

    public boolean owns(String section, String name) {
        return owns.getOrDefault(section, List.of()).stream().anyMatch(name::startsWith);
    }

    public boolean keeps(String section, String name) {
        return matches(keep.getOrDefault(section, List.of()), name);
    }

    public static boolean matches(Collection<String> globs, String name) {
        return globs.stream().anyMatch(glob -> name.matches(Pattern.quote(glob).replace("*", "\\E.*\\Q")));
    }
}
