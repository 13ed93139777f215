package dev.cpgen.provision;

import dev.cpgen.provision.state.Index;
import dev.cpgen.provision.state.Json;
import dev.cpgen.provision.state.Settings;
import dev.cpgen.provision.state.Snapshot;
import dev.cpgen.provision.state.State;
import dev.cpgen.provision.state.Topic;
import dev.cpgen.provision.state.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The values of a platform with one team, which owns `shop.`. */
final class Values {
    String team = "shop";
    boolean repair;
    boolean deleteUnlisted;
    final Map<String, Topic> topics = new TreeMap<>();
    final Map<String, User> users = new TreeMap<>();

    Values copy() {
        Values copy = new Values();
        copy.team = team;
        copy.repair = repair;
        copy.deleteUnlisted = deleteUnlisted;
        copy.topics.putAll(topics);
        copy.users.putAll(users);
        return copy;
    }

    /** Returns other values with a topic. Null makes it absent. */
    Values topic(String name, Map<String, String> config) {
        Topic topic = new Topic();
        topic.absent = config == null;
        if (config != null) topic.config = config;
        Values more = copy();
        more.topics.put(name, topic);
        return more;
    }

    /** Returns other values with a user that may read these topics. */
    Values user(String principal, String... readable) {
        User user = new User();
        user.acls = new ArrayList<>();
        for (String topic : readable) {
            Object acl = Map.of(
                    "resource",
                    "topic",
                    "name",
                    topic,
                    "pattern",
                    "literal",
                    "operations",
                    List.of("Read"),
                    "host",
                    "*",
                    "permission",
                    "allow");
            user.acls.add(Json.MAPPER.convertValue(acl, User.Acl.class));
        }
        Values more = copy();
        more.users.put(principal, user);
        return more;
    }

    Values without(String name) {
        Values less = copy();
        less.topics.remove(name);
        less.users.remove(name);
        return less;
    }

    /** Returns what the pods of the platform and of the team mount at a time. */
    List<Snapshot> mounted(long time) {
        Index index = new Index();
        List<Snapshot> all = new ArrayList<>();
        for (boolean isTeam : List.of(false, true)) {
            State state = new State();
            state.part = 0;
            Settings settings = state.settings;
            settings.maxDeletions = 10;
            settings.managedLogins = true;
            settings.repair = repair;
            Index.Scope scope = new Index.Scope();
            if (isTeam) {
                scope.owns = List.of("shop.");
                settings.team = team;
                settings.owns = Map.of("topics", scope.owns, "users", List.of("User:shop."));
                settings.keep = Map.of("topics", List.of("*-changelog"));
                settings.deleteUnlisted = deleteUnlisted;
            }
            state.topics.putAll(topics);
            state.topics.keySet().removeIf(name -> name.contains("shop.") != isTeam);
            state.users.putAll(users);
            state.users
                    .keySet()
                    .removeIf(name -> users.get(name).principalFrom == null && name.contains("shop.") != isTeam);
            state.state = Json.checksum(state);
            scope.state = state.state;
            index.scopes.put(settings.team, scope);
            all.add(new Snapshot(state, index, time, true));
        }
        return all;
    }
}
