package dev.akkad.member.keyspace.maintenance;

import dev.akkad.machine.request.Outcome;

/** A physical compaction applied at {@code index}; answered once its revisions are deleted from the store. */
public record PendingCompaction(long index, long revision, long requestId, Outcome outcome) {}
