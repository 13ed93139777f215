package dev.cpgen.provision.kind;

import dev.cpgen.provision.journal.Applied;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourcePattern;

/** Decides how the ACLs of one principal change. A pure function. */
final class AclPlan {
    final Set<AclBinding> add = new LinkedHashSet<>();
    final Set<AclBinding> remove = new LinkedHashSet<>();
    /** They are not listed, and not the team's to remove. */
    final Set<AclBinding> foreign = new LinkedHashSet<>();
    /** The keys of the ACLs that are the team's afterwards. */
    final Set<String> managed = new TreeSet<>();

    /**
     * Plans for one user. The platform removes all that it does not list. A team removes the allows that it has listed
     * before and the denies that it has created, and with a deleted user all that allows something.
     *
     * @param ofTeam the record of a team's user, or null for the platform
     */
    AclPlan(Set<AclBinding> wanted, Set<AclBinding> existing, Applied ofTeam, boolean isDeleted) {
        for (AclBinding acl : wanted) {
            if (!existing.contains(acl)) add.add(acl);
            if (ofTeam == null) continue;
            // A team cannot take over the deny of somebody else by listing it.
            if (allows(acl) || add.contains(acl) || ofTeam.managed.contains(key(acl))) managed.add(key(acl));
        }
        for (AclBinding acl : existing) {
            if (wanted.contains(acl)) continue;
            boolean mayRemove = ofTeam == null || ofTeam.managed.contains(key(acl)) || (isDeleted && allows(acl));
            (mayRemove ? remove : foreign).add(acl);
        }
    }

    private static boolean allows(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.ALLOW;
    }

    /** Names an ACL in the record. */
    private static String key(AclBinding acl) {
        AccessControlEntry entry = acl.entry();
        ResourcePattern on = acl.pattern();
        return String.join(
                " ",
                entry.permissionType().name(),
                entry.operation().name(),
                entry.host(),
                on.resourceType().name(),
                on.patternType().name(),
                on.name());
    }
}
