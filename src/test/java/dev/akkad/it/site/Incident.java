package dev.akkad.it.site;

import java.util.EnumSet;
import java.util.Set;

/** What happens at a site. */
enum Incident {
    KILL(Scope.MEMBER),
    PAUSE(Scope.MEMBER),
    PARTITION(Scope.MEMBER),
    SLOW_DISK(Scope.MEMBER),
    LOST_DISK(Scope.VOLUME),
    OLD_VOLUME(Scope.VOLUME),
    RECONNECT(Scope.CLIENTS),
    BURST(Scope.CLIENTS),
    STALL(Scope.CLIENTS),
    LEAK(Scope.CLIENTS),
    LARGE_VALUES(Scope.CLIENTS),
    KILLED_BACKUP(Scope.BACKUP),
    MOVED_BACKUP(Scope.BACKUP),
    NEW_KEYS(Scope.BACKUP),
    DELETE_AND_UNDO(Scope.BACKUP),
    COMPACTION(Scope.BACKUP),
    FULL_TENANT(Scope.BACKUP),
    SLOW_CATCH_UP(Scope.ALL),
    LOST_BACKUP(Scope.ALL),
    LOST_WITNESS(Scope.ALL),
    ROLLING_RESTART(Scope.ALL),
    REVOCATION(Scope.ALL),
    REPLACEMENT(Scope.ALL),
    NEW_AUTHORITIES(Scope.ALL),
    TOTAL_LOSS(Scope.ALL),
    FORGOTTEN_BACKUP(Scope.ALL),
    MISTAKES(Scope.ALL),
    REHEARSAL(Scope.ALL);

    /** What an incident needs for itself. */
    private enum Scope {
        MEMBER,
        VOLUME,
        CLIENTS,
        BACKUP,
        ALL
    }

    private final Scope scope;

    Incident(Scope scope) {
        this.scope = scope;
    }

    /** On different members. Only one voter at a time has lost or outdated data, and only one of a pair fails. */
    boolean mayOverlap(Incident other, boolean isPair) {
        if (scope == Scope.ALL || other.scope == Scope.ALL) {
            return false;
        }
        if (isPair && strikesMember() && other.strikesMember()) {
            return false;
        }
        // A volume from before a recovery keeps its member out until the operator acts, which is after the round.
        // The tenant's check asks every member, and would wait for that one in vain.
        if (EnumSet.of(this, other).equals(EnumSet.of(OLD_VOLUME, FULL_TENANT))) {
            return false;
        }
        return scope != other.scope || scope == Scope.MEMBER;
    }

    private boolean strikesMember() {
        return scope == Scope.MEMBER || scope == Scope.VOLUME;
    }

    boolean endsItsVictim() {
        return this == KILL || this == SLOW_CATCH_UP || scope == Scope.VOLUME;
    }

    /** Whether one member at a time goes and returns, which clients of all members should hardly notice. */
    boolean isRestart() {
        return Set.of(KILL, LOST_DISK, SLOW_CATCH_UP, ROLLING_RESTART).contains(this);
    }

    /** Whether it restarts the backup or every member. */
    boolean endsOthers() {
        return Set.of(
                        KILLED_BACKUP,
                        MOVED_BACKUP,
                        NEW_KEYS,
                        LOST_BACKUP,
                        ROLLING_RESTART,
                        REPLACEMENT,
                        NEW_AUTHORITIES,
                        TOTAL_LOSS,
                        FORGOTTEN_BACKUP)
                .contains(this);
    }
}
