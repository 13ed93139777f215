package dev.cpgen.provision.state;

import java.util.Map;
import java.util.TreeMap;

/** What the values want for one scope, or one part of it. Format 2 only adds fields to format 1. */
public final class State {
    static final int FORMAT = 2;

    /** The checksum of all parts. */
    public String state = "";

    public int part = -1;
    public int parts = 1;
    public Settings settings = new Settings();
    public Map<String, Topic> topics = new TreeMap<>();
    public Map<String, User> users = new TreeMap<>();
    public Map<String, ClientId> clients = new TreeMap<>();
    public Map<String, Group> groups = new TreeMap<>();
    public Map<String, Connector> connectors = new TreeMap<>();
    public Map<String, Schema> schemas = new TreeMap<>();
    /** Subjects of other scopes that `schemas` refer to. */
    public Map<String, Schema> referencedSchemas = new TreeMap<>();

    public Map<String, Statement> statements = new TreeMap<>();
    public Map<String, Endpoint> connect = new TreeMap<>();
    public Map<String, Endpoint> schemaRegistry = new TreeMap<>();
    public Map<String, Endpoint> ksql = new TreeMap<>();

    void add(State other) {
        topics.putAll(other.topics);
        users.putAll(other.users);
        clients.putAll(other.clients);
        groups.putAll(other.groups);
        connectors.putAll(other.connectors);
        schemas.putAll(other.schemas);
        referencedSchemas.putAll(other.referencedSchemas);
        statements.putAll(other.statements);
        connect.putAll(other.connect);
        schemaRegistry.putAll(other.schemaRegistry);
        ksql.putAll(other.ksql);
    }
}
