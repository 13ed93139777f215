package dev.cpgen.provision.state;

import java.util.List;

/** A subject of Schema Registry. */
public final class Schema extends Spec {
    public String type;
    public String schema;
    /** Null: it stays as it is. */
    public String compatibility;

    public List<Reference> references = List.of();

    /** Another subject that the schema uses. */
    public static final class Reference {
        public String name;
        public String subject;
        /** Null: the version in the values, or the latest one if they do not list the subject. */
        public Integer version;
    }
}
