package dev.cpgen.provision.journal;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** What the record knows of one entry. */
public final class Applied {
    /** The id of its scope. Null for what all scopes share. */
    public String scope;
    /** The checksum of what was applied. Null while a change is unfinished. */
    public String checksum;
    /** True if the scope has created or adopted it. */
    public boolean owned;
    /** Tells it from another one with the same name: the topic id, or the Connect cluster. Null if unknown. */
    public String id;
    /** What the values have set and may take back: properties of a topic, or ACLs of a user. */
    public Set<String> managed = new TreeSet<>();
    /** When the kubelet wrote the Secret of a password. */
    public Long seenAt;

    public Applied copy() {
        Applied copy = new Applied();
        copy.scope = scope;
        copy.checksum = checksum;
        copy.owned = owned;
        copy.id = id;
        copy.managed.addAll(managed);
        copy.seenAt = seenAt;
        return copy;
    }

    /** Lets go of something that stays. Of a user, `keepsManaged` leaves the ACLs that a team may still revoke. */
    public void release(boolean keepsManaged) {
        checksum = null;
        owned = false;
        id = null;
        if (!keepsManaged) managed.clear();
    }

    public boolean isEmpty() {
        return checksum == null && !owned && managed.isEmpty() && seenAt == null;
    }

    static boolean isSame(Applied one, Applied other) {
        return (one == null || other == null) ? one == other : one.fields().equals(other.fields());
    }

    private List<Object> fields() {
        return Arrays.asList(scope, checksum, owned, id, managed, seenAt);
    }
}
