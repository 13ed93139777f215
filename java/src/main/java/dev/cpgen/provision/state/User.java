package dev.cpgen.provision.state;

import java.util.List;
import java.util.Map;

/** A user. What is null stays as it is. */
public final class User extends Spec {
    public Scram scram;
    public List<Acl> acls;
    public Map<String, Double> quotas;
    /** Set for the platform's components, whose names are in Secrets. */
    public Identity principalFrom;

    /** A SCRAM credential. */
    public static final class Scram {
        public String mechanism;
        public String name;
        public String passwordFile;
        /** True if that file has a JAAS line with the password. */
        public Boolean isJaas;
    }

    /** One of two files that a principal follows from. */
    public static final class Identity {
        public String jaasFile;
        public String certificateFile;
        /** If it is set, `certificateFile` is a Java key store with this password. */
        public String storePasswordFile;
        /** The brokers' `ssl.principal.mapping.rules`. */
        public String mappingRules = "DEFAULT";

        public String file() {
            return jaasFile == null ? certificateFile : jaasFile;
        }
    }

    /** ACLs on one resource. */
    public static final class Acl {
        public String resource;
        public String name;
        public String pattern;
        public List<String> operations;
        public String host;
        public String permission;
    }

    public List<String> secretFiles() {
        if (principalFrom != null) return List.of(principalFrom.file());
        return scram == null ? List.of() : List.of(scram.passwordFile);
    }
}
