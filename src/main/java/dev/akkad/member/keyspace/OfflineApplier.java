package dev.akkad.member.keyspace;

import dev.akkad.machine.Machine;
import dev.akkad.machine.kv.ReadBudget;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Entry;

/** Gives an entry the effect that {@link Applier} gives it, for a tool that has no clients to answer. */
public final class OfflineApplier {
    private OfflineApplier() {}

    /** Each entry is a batch of its own, so one that throws leaves the batches of all earlier ones whole. */
    public static void apply(Machine machine, Entry entry) {
        if (entry.kind() == Entry.Kind.CONFIG) {
            ConfigChange change = ConfigChange.decode(entry.data());
            if (!MemberEntries.skipIfOnlyRafts(machine, entry, change)) {
                machine.applyMemberChange(entry.index(), entry.term(), MemberEntries.of(change));
            }
        } else if (entry.data().isEmpty()) {
            machine.skip(entry.index(), entry.term());
        } else {
            EntryCodec.Decoded command = EntryCodec.decode(entry.data());
            machine.apply(entry.index(), entry.term(), command.principal(), command.request(), ReadBudget.NOBODY);
        }
        machine.applied();
    }
}
