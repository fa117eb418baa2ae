package dev.akkad.member.codec;

import dev.akkad.raft.Entry;
import dev.akkad.raft.HardState;
import dev.akkad.raft.Membership;
import java.util.TreeSet;

/** The values inside Raft's messages and events, without Jackson. */
final class RaftValues {
    static final int COMMAND = 0;
    static final int CONFIG = 1;

    private static final int ENTRY_FIELDS = 4;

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
        out.list(membership.learners(), CborWriter::number).close();
    }

    static Membership readMembership(CborReader in) {
        in.open();
        Membership membership =
                new Membership(new TreeSet<>(in.list(CborReader::number)), new TreeSet<>(in.list(CborReader::number)));
        in.close();
        return membership;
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
