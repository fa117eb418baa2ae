package dev.akkad.member.peer.codec;

import dev.akkad.raft.Entry;
import dev.akkad.raft.HardState;
import dev.akkad.raft.Membership;
import dev.akkad.raft.WitnessState;
import java.util.Arrays;
import java.util.Optional;
import java.util.TreeSet;

/** The values inside Raft's messages and events, without Jackson. */
final class RaftValues {
    static final int COMMAND = 0;
    static final int CONFIG = 1;

    private static final int ENTRY_FIELDS = 4;
    static final int WITNESS_FIELDS = 6;

    private RaftValues() {}

    static void writeEntry(CborWriter out, Entry entry) {
        out.size(ENTRY_FIELDS).number(entry.index()).number(entry.term());
        out.number(code(entry.kind())).bytes(entry.data());
    }

    static Entry readEntry(CborReader in) {
        in.expect(CborWriter.LIST | ENTRY_FIELDS);
        return new Entry(in.number(), in.number(), readKind(in), in.slice());
    }

    static int code(Entry.Kind kind) {
        return switch (kind) {
            case COMMAND -> COMMAND;
            case CONFIG -> CONFIG;
        };
    }

    static Entry.Kind readKind(CborReader in) {
        return switch (in.smallNumber()) {
            case COMMAND -> Entry.Kind.COMMAND;
            case CONFIG -> Entry.Kind.CONFIG;
            default -> throw CborReader.giveUp();
        };
    }

    static void writeMembership(CborWriter out, Membership membership) {
        out.open().list(membership.voters(), CborWriter::number);
        out.list(membership.learners(), CborWriter::number);
        WitnessState witness = membership.witness();
        if (witness.exists()) {
            out.size(WITNESS_FIELDS)
                    .number(witness.id())
                    .number(witness.lastChange().ordinal());
            out.number(witness.changeIndex()).number(witness.pairingIndex());
            out.number(witness.absent()).bytes(witness.note());
        }
        out.close();
    }

    static Membership readMembership(CborReader in) {
        in.open();
        Membership membership = new Membership(
                new TreeSet<>(in.list(CborReader::number)),
                new TreeSet<>(in.list(CborReader::number)),
                in.hasField() ? readWitness(in) : WitnessState.NONE);
        in.close();
        return membership;
    }

    private static WitnessState readWitness(CborReader in) {
        in.expect(CborWriter.LIST | WITNESS_FIELDS);
        return new WitnessState(
                in.number(),
                change(in.number()).orElseThrow(CborReader::giveUp),
                in.number(),
                in.number(),
                in.number(),
                in.bytes());
    }

    private static Optional<WitnessState.Change> change(long code) {
        return Arrays.stream(WitnessState.Change.values())
                .filter(change -> change.ordinal() == code)
                .findFirst();
    }

    static void writeHardState(CborWriter out, HardState state) {
        out.open().number(state.term()).number(state.votedFor()).close();
    }

    static HardState readHardState(CborReader in) {
        in.open();
        HardState state = new HardState(in.number(), in.number());
        in.close();
        return state;
    }
}
