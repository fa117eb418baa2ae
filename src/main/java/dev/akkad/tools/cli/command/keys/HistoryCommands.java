package dev.akkad.tools.cli.command.keys;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.KvCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.Arguments;
import dev.akkad.tools.session.BackupFlags;
import dev.akkad.tools.session.Colours;
import dev.akkad.tools.session.Io;
import dev.akkad.tools.session.LazyAction;
import dev.akkad.tools.session.Pages;
import dev.akkad.tools.session.Session;
import dev.akkad.tools.session.Visible;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** history, diff: show past revisions of keys, back to the last compaction. */
public final class HistoryCommands {

    public static final Command<Session> HISTORY = Command.<Session>of(
                    "history",
                    "[options] <key>",
                    "Shows the changes of a key, newest first",
                    new LazyAction("dev.akkad.tools.cli.HistoryAction", "run"),
                    Flag.integer("limit", 0, "maximum number of values"),
                    Flag.text("from", "", "read a backup or snapshot file, and not the cluster"),
                    BackupFlags.GENERATION,
                    BackupFlags.IDENTITY,
                    BackupFlags.WORK_DIR)
            .with(BackupFlags.STORAGE)
            .examples(
                    "history foo",
                    "across deletions, back to the last compaction",
                    "history foo --from s3://bucket/prod",
                    "with times, as far back as the backup goes");

    public static final Command<Session> DIFF = Command.<Session>of(
                    "diff",
                    "<prefix> --rev <A> [--rev <B>]",
                    "Shows what changed under a prefix from one revision to another",
                    HistoryCommands::diff,
                    Flag.list("rev", "", "Required. The old revision; repeat it for the new one (default: current)"))
            .examples("diff foo/ --rev 100 --rev 200", "lines with + are new, those with - are gone");

    private HistoryCommands() {}

    /** Reads the cluster. */
    public static void history(Session session) throws Failure, InterruptedException {
        ByteString key = session.bytes(0);
        long limit = session.flags().number("limit");
        Colours colours = new Colours(session.io());
        PrintStream out = session.io().out();
        NavigableSet<Long> deletions = null; // read only if needed: the server scans all of its history for them
        RangeResponse state = Objects.requireNonNull(at(session, key, 0));
        long revision = state.getHeader().getRevision();
        long values = 0;
        while (state != null && revision > 0 && (limit <= 0 || values < limit)) {
            if (state.getKvsCount() > 0) {
                KeyValue value = state.getKvs(0);
                revision = value.getModRevision() - 1;
                state = revision > 0 ? at(session, key, revision) : RangeResponse.getDefaultInstance();
                change(session.io(), value, state);
                values++;
            } else {
                deletions = deletions == null
                        ? KeyRevisions.ofDeletions(session, key).revisions()
                        : deletions;
                Long deleted = deletions.floor(revision);
                if (deleted == null) {
                    if (values == 0) {
                        throw Failure.error("no key " + session.word(0) + " at the current revision")
                                .withHint("akkadctl: if its deletion is compacted, --from BACKUP still shows it");
                    }
                    return;
                }
                out.println(colours.bold("revision " + deleted) + ", deleted");
                revision = deleted - 1;
                state = at(session, key, revision);
                if (state == null) {
                    out.println("what was before is compacted");
                }
            }
            session.flush();
        }
    }

    /** Null if the revision has been compacted. */
    private static @Nullable RangeResponse at(Session session, ByteString key, long revision)
            throws Failure, InterruptedException {
        try {
            RangeRequest request =
                    RangeRequest.newBuilder().setKey(key).setRevision(revision).build();
            return session.client().call(KvCalls.RANGE, request, session.deadline());
        } catch (RpcException e) {
            if (e.isCompacted()) {
                return null;
            }
            throw Session.failure(Failure.ERROR, e);
        }
    }

    /** @param previous the key one revision earlier; null if that is compacted */
    private static void change(Io io, KeyValue now, @Nullable RangeResponse previous) {
        PrintStream out = io.out();
        Colours colours = new Colours(io);
        KeyValue before = previous == null || previous.getKvsCount() == 0 ? null : previous.getKvs(0);
        String lease = now.getLease() == 0 ? "" : ", lease " + Long.toHexString(now.getLease());
        out.println(colours.bold("revision " + now.getModRevision()) + " (version " + now.getVersion() + lease + ")"
                + (previous == null ? ", what was before is compacted" : before == null ? ", created" : ""));
        lines(
                out,
                colours,
                before == null ? List.of() : Visible.lines(io, before.getValue()),
                Visible.lines(io, now.getValue()));
    }

    private static void diff(Session session) throws Failure, InterruptedException {
        session.requireWords(1, "diff command needs one argument as prefix");
        List<String> revisions = session.flags().list("rev");
        if (revisions.isEmpty() || revisions.size() > 2) {
            throw Failure.arguments("diff command needs --rev once or twice");
        }
        List<Long> numbers = new ArrayList<>();
        for (String revision : revisions) {
            try {
                numbers.add(Long.parseLong(revision));
            } catch (NumberFormatException e) {
                throw Failure.arguments("bad revision " + revision);
            }
        }
        SortedMap<String, KeyValue> before = all(session, numbers.get(0));
        SortedMap<String, KeyValue> now = all(session, numbers.size() > 1 ? numbers.get(1) : 0);
        Colours colours = new Colours(session.io());
        PrintStream out = session.io().out();
        SortedMap<String, KeyValue> keys = new TreeMap<>(before);
        keys.putAll(now);
        keys.keySet().forEach(key -> {
            KeyValue old = before.get(key);
            KeyValue fresh = now.get(key);
            List<String> oldLines = old == null ? List.of() : Visible.lines(session.io(), old.getValue());
            List<String> freshLines = fresh == null ? List.of() : Visible.lines(session.io(), fresh.getValue());
            if (old == null || fresh == null || !old.getValue().equals(fresh.getValue())) {
                String what = old == null ? "added" : fresh == null ? "deleted" : "changed";
                out.println(colours.bold(Visible.text(session.io(), key)) + " (" + what + ")");
                lines(out, colours, oldLines, freshLines);
            }
        });
    }

    private static SortedMap<String, KeyValue> all(Session session, long revision)
            throws Failure, InterruptedException {
        SortedMap<String, KeyValue> found = new TreeMap<>();
        Pages.each(
                session,
                session.bytes(0),
                revision,
                (keyValue, unused) -> found.put(Arguments.text(keyValue.getKey()), keyValue));
        return found;
    }

    /** Prints the differing lines, omitting the common leading and trailing ones. */
    private static void lines(PrintStream out, Colours colours, List<String> before, List<String> now) {
        int same = 0;
        while (same < before.size() && same < now.size() && before.get(same).equals(now.get(same))) {
            same++;
        }
        int end = 0;
        while (end < before.size() - same
                && end < now.size() - same
                && before.get(before.size() - 1 - end).equals(now.get(now.size() - 1 - end))) {
            end++;
        }
        before.subList(same, before.size() - end).forEach(line -> out.println(colours.red("- " + line)));
        now.subList(same, now.size() - end).forEach(line -> out.println(colours.green("+ " + line)));
    }
}
