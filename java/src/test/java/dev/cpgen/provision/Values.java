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
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The values of a platform with teams. At first there is one, which owns `shop.`. */
final class Values {
    /** The team of each prefix. */
    final Map<String, String> owners = new TreeMap<>(Map.of("shop.", "shop"));
    /** The patterns of the topics that connectors write. */
    List<String> written = List.of();
    /** False if teams lack the key `users`. */
    boolean hasUsers = true;

    boolean repair;
    boolean deleteUnlisted;
    final Map<String, Topic> topics = new TreeMap<>();
    final Map<String, User> users = new TreeMap<>();

    Values copy() {
        Values copy = new Values();
        copy.owners.clear();
        copy.owners.putAll(owners);
        copy.written = written;
        copy.hasUsers = hasUsers;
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

    /** Returns other values with a user that may not read a topic. */
    Values denied(String principal, String topic) {
        Values more = user(principal, topic);
        more.users.get(principal).acls.get(0).permission = "deny";
        return more;
    }

    /** Returns other values in which a prefix belongs to a team. Null: to none. */
    Values owner(String prefix, String team) {
        Values other = copy();
        other.owners.compute(prefix, (same, old) -> team);
        return other;
    }

    Values writing(String... patterns) {
        Values other = copy();
        other.written = List.of(patterns);
        return other;
    }

    /** Returns the team of a topic or user. That of the platform is empty. */
    String team(String name) {
        return owners.keySet().stream()
                .filter(name::contains)
                .map(owners::get)
                .findAny()
                .orElse("");
    }

    Values without(String name) {
        Values less = copy();
        less.topics.remove(name);
        less.users.remove(name);
        return less;
    }

    /** Returns what the pods of the platform and of the teams mount at a time. */
    List<Snapshot> mounted(long time) {
        Index index = new Index();
        List<Snapshot> all = new ArrayList<>();
        Set<String> teams = new TreeSet<>(owners.values());
        teams.add("");
        for (String team : teams) {
            State state = new State();
            state.part = 0;
            Settings settings = state.settings;
            settings.maxDeletions = 10;
            settings.managedLogins = true;
            settings.repair = repair;
            Index.Scope scope = new Index.Scope();
            if (!team.isEmpty()) {
                scope.owns = owners.keySet().stream()
                        .filter(prefix -> team(prefix).equals(team))
                        .toList();
                settings.team = team;
                settings.owns = new TreeMap<>(Map.of("topics", scope.owns));
                if (hasUsers)
                    settings.owns.put(
                            "users",
                            scope.owns.stream()
                                    .flatMap(prefix -> Stream.of("User:" + prefix, "User:CN=" + prefix))
                                    .toList());
                settings.keep = Map.of(
                        "topics",
                        Stream.concat(Stream.of("*-changelog"), written.stream())
                                .toList());
                settings.deleteUnlisted = deleteUnlisted;
            }
            state.topics.putAll(topics);
            state.topics.keySet().removeIf(name -> !team(name).equals(team));
            state.users.putAll(users);
            state.users
                    .keySet()
                    .removeIf(name ->
                            users.get(name).principalFrom == null && !team(name).equals(team));
            state.state = Json.checksum(state);
            scope.state = state.state;
            index.scopes.put(settings.team, scope);
            all.add(new Snapshot(state, index, time, true));
        }
        return all;
    }
}
