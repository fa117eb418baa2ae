package dev.akkad.member.peer.codec;

import static dev.akkad.member.peer.codec.RaftValues.readHardState;
import static dev.akkad.member.peer.codec.RaftValues.readMembership;
import static dev.akkad.member.peer.codec.RaftValues.writeHardState;
import static dev.akkad.member.peer.codec.RaftValues.writeMembership;

import dev.akkad.base.Bytes;
import dev.akkad.raft.RaftEvent;
import java.util.List;

/** Journal events without Jackson. All kinds are here, because a member replays them before it is ready. */
final class DirectEvents {
    private DirectEvents() {}

    static void write(CborWriter out, List<RaftEvent> events) {
        out.open().number(EventCodec.VERSION).list(events, DirectEvents::writeEvent);
        out.close();
    }

    static List<RaftEvent> read(CborReader in) {
        in.open();
        if (in.number() != EventCodec.VERSION) {
            throw CborReader.giveUp();
        }
        List<RaftEvent> events = in.list(DirectEvents::readEvent);
        in.close();
        return events;
    }

    private static void writeEvent(CborWriter out, RaftEvent event) {
        if (event instanceof RaftEvent.EntriesAppended e) {
            out.kind("entries").list(e.entries(), RaftValues::writeEntry);
        } else if (event instanceof RaftEvent.Bootstrapped e) {
            writeMembership(out.kind("boot"), e.membership());
        } else if (event instanceof RaftEvent.TermStarted e) {
            out.kind("term").number(e.term());
        } else if (event instanceof RaftEvent.VoteCast e) {
            out.kind("vote").number(e.term()).number(e.candidate());
        } else if (event instanceof RaftEvent.Committed e) {
            out.kind("config").number(e.index()).bool(e.isBarrier()).bool(e.runsAhead());
            if (!e.notes().isEmpty()) {
                out.bytes(e.notes());
            }
        } else if (event instanceof RaftEvent.LogCompacted e) {
            writeHardState(out.kind("compact").number(e.index()).number(e.term()), e.hardState());
            writeMembership(out, e.membership());
        } else if (event instanceof RaftEvent.SnapshotInstalled e) {
            writeHardState(out.kind("snapshot").number(e.index()).number(e.term()), e.hardState());
            writeMembership(out, e.membership());
        } else {
            throw new AssertionError("no encoding for " + event.getClass());
        }
        out.endKind();
    }

    private static RaftEvent readEvent(CborReader in) {
        RaftEvent event = switch (in.kind()) {
            case "entries" -> new RaftEvent.EntriesAppended(in.list(RaftValues::readEntry));
            case "boot" -> new RaftEvent.Bootstrapped(readMembership(in));
            case "term" -> new RaftEvent.TermStarted(in.number());
            case "vote" -> new RaftEvent.VoteCast(in.number(), in.number());
            case "config" ->
                new RaftEvent.Committed(
                        in.number(), in.laterBool(), in.laterBool(), in.hasField() ? in.bytes() : Bytes.EMPTY);
            case "compact" ->
                new RaftEvent.LogCompacted(in.number(), in.number(), readHardState(in), readMembership(in));
            case "snapshot" ->
                new RaftEvent.SnapshotInstalled(in.number(), in.number(), readHardState(in), readMembership(in));
            default -> throw CborReader.giveUp();
        };
        in.endKind();
        return event;
    }
}
