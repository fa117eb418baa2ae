package dev.akkad.member.keyspace;

import dev.akkad.machine.Outcome;

/** A physical compaction applied at {@code index}; answered once its revisions are deleted from the store. */
record PendingCompaction(long index, long revision, long requestId, Outcome outcome) {}
