package dev.akkad.tools.cli.utl;

import dev.akkad.base.Bytes;
import dev.akkad.base.JsonOutput;
import dev.akkad.base.input.GoText;
import dev.akkad.machine.wire.EntryCodec;
import dev.akkad.machine.wire.RequestText;
import dev.akkad.member.peer.codec.CodecException;
import dev.akkad.member.peer.codec.EventCodec;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Entry;
import dev.akkad.raft.HardState;
import dev.akkad.raft.Membership;
import dev.akkad.raft.RaftEvent;
import dev.akkad.raft.WitnessState;
import dev.akkad.store.OfflineStore;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.stream.Collectors;

/**
 * log dump: prints the Raft log as JSON lines in the order written, as far back as it is on disk. An entry replaced by
 * a later line with the same index was never committed. The last line gives the hard state and commit index that the
 * member would start with.
 */
final class LogDump {
    private final PrintStream out;
    private final boolean isWhole;
    private HardState state = HardState.INITIAL;
    private long commitIndex;

    private LogDump(PrintStream out, boolean isWhole) {
        this.isWhole = isWhole;
        this.out = out;
    }

    static void dump(Job job) throws Failure, IOException {
        Path path = job.onlyFile("log dump");
        SnapshotFiles.requireDataDir(path);
        try (OfflineStore offline = job.whenUnlocked(() -> new OfflineStore(path))) {
            LogDump dump = new LogDump(job.io().out(), job.flags().isSet("whole"));
            offline.replay(record -> dump.record(record.payload()));
            dump.end(offline.index());
        } catch (IllegalStateException e) {
            throw Failure.error(String.valueOf(e.getMessage()));
        }
    }

    private void record(Bytes payload) {
        try {
            EventCodec.decode(payload).forEach(this::event);
        } catch (CodecException e) {
            throw new IllegalStateException("unreadable journal record: " + e.getMessage(), e);
        }
    }

    private void event(RaftEvent event) {
        if (event instanceof RaftEvent.EntriesAppended appended) {
            appended.entries().forEach(this::entry);
        } else if (event instanceof RaftEvent.TermStarted started) {
            state = new HardState(started.term(), 0);
            line("{\"type\":\"term\",\"term\":" + started.term() + "}");
        } else if (event instanceof RaftEvent.VoteCast vote) {
            state = new HardState(vote.term(), vote.candidate());
            line("{\"type\":\"vote\",\"term\":" + vote.term() + ",\"candidate\":\"" + GoText.hex(vote.candidate())
                    + "\"}");
        } else if (event instanceof RaftEvent.Committed committed && committed.index() > 0) {
            committed(committed.index());
            line("{\"type\":\"committed\",\"index\":" + committed.index() + "}");
        } else if (event instanceof RaftEvent.Bootstrapped founded) {
            line("{\"type\":\"founded\"," + membership(founded.membership()) + "}");
        } else if (event instanceof RaftEvent.LogCompacted compacted) {
            base("compacted", compacted.index(), compacted.term(), compacted.hardState(), compacted.membership());
        } else if (event instanceof RaftEvent.SnapshotInstalled installed) {
            base("snapshot", installed.index(), installed.term(), installed.hardState(), installed.membership());
        }
    }

    private void base(String type, long index, long term, HardState carried, Membership membership) {
        state = carried;
        committed(index);
        line("{\"type\":\"" + type + "\",\"index\":" + index + ",\"term\":" + term + "," + hardState() + ","
                + membership(membership) + "}");
    }

    private void committed(long index) {
        commitIndex = Math.max(commitIndex, index);
    }

    /** The store holds only applied entries, so its index is a lower bound of the commit index. */
    private void end(long storedIndex) {
        committed(storedIndex);
        line("{\"type\":\"end\"," + hardState() + ",\"commit\":" + commitIndex + "}");
    }

    private String hardState() {
        return "\"hardState\":{\"term\":" + state.term() + ",\"vote\":\"" + GoText.hex(state.votedFor()) + "\"}";
    }

    static String membership(Membership membership) {
        return "\"voters\":" + ids(membership.voters()) + ",\"learners\":" + ids(membership.learners())
                + (membership.witness().exists() ? witness(membership.witness()) : "");
    }

    private static String witness(WitnessState witness) {
        return ",\"witness\":{\"id\":\"" + GoText.hex(witness.id()) + "\",\"lastChange\":\"" + witness.lastChange()
                + "\",\"changeIndex\":" + witness.changeIndex() + ",\"pairingIndex\":" + witness.pairingIndex()
                + ",\"absent\":\"" + GoText.hex(witness.absent()) + "\"}";
    }

    private static String ids(Collection<Long> members) {
        return members.stream().map(id -> "\"" + GoText.hex(id) + "\"").collect(Collectors.joining(",", "[", "]"));
    }

    private void entry(Entry entry) {
        String begin = "{\"type\":\"entry\",\"index\":" + entry.index() + ",\"term\":" + entry.term();
        if (isWhole) {
            begin += ",\"data\":\""
                    + Base64.getEncoder().encodeToString(entry.data().unsafeArray()) + "\"";
        }
        if (entry.kind() == Entry.Kind.CONFIG) {
            ConfigChange change = ConfigChange.decode(entry.data());
            String subject = change.type() == ConfigChange.Type.WITNESS ? "witness" : "member";
            line(begin + ",\"kind\":\"config\",\"change\":\"" + change.type() + "\",\"" + subject + "\":\""
                    + GoText.hex(change.memberId()) + "\"}");
        } else if (entry.data().isEmpty()) {
            line(begin + ",\"kind\":\"empty\"}");
        } else {
            line(begin + ",\"kind\":\"command\"," + command(entry.data()) + "}");
        }
    }

    private static String command(Bytes data) {
        try {
            EntryCodec.Decoded decoded = EntryCodec.decode(data);
            String user = decoded.principal().user();
            return "\"request\":" + JsonOutput.PLAIN.quote(RequestText.of(decoded.requestId(), decoded.request()))
                    + (user.isEmpty() ? "" : ",\"user\":" + JsonOutput.PLAIN.quote(user));
        } catch (IllegalArgumentException e) {
            return "\"bytes\":\"" + HexFormat.of().formatHex(data.unsafeArray()) + "\"";
        }
    }

    private void line(String json) {
        byte[] bytes = (json + "\n").getBytes(StandardCharsets.UTF_8);
        out.write(bytes, 0, bytes.length);
    }
}
