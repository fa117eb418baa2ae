package dev.akkad.store.directory;

import static dev.akkad.base.Checks.require;

/** The cluster and member that own a data directory. */
public record Identity(long clusterId, long memberId, String name) {

    public Identity {
        require(name.chars().noneMatch(Character::isISOControl), "name: %s (expected: no control characters)", name);
    }

    @Override
    public String toString() {
        return "member " + Long.toHexString(memberId) + " (" + name + ") of cluster " + Long.toHexString(clusterId);
    }
}
