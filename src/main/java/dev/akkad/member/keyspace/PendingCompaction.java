package dev.akkad.member.keyspace;

import dev.akkad.machine.Outcome;

/** Applied at {@code index}; its client is answered when what it removed is gone from the store. */
record PendingCompaction(long index, long requestId, Outcome outcome) {}
