package dev.akkad.ctl.utl;

import dev.akkad.ctl.cli.Command;
import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.cli.Flag;
import dev.akkad.ctl.cli.Invocation;
import dev.akkad.ctl.cli.Values;
import dev.akkad.ctl.command.Io;
import dev.akkad.input.FileText;
import dev.akkad.input.TypedPaths;
import dev.akkad.server.Restore;
import dev.akkad.server.RestoredMember;
import dev.akkad.store.Ownership;
import java.io.IOException;
import java.nio.file.Path;

/** {@code snapshot restore}: makes the data directory of one member of a new cluster. */
public final class RestoreCommand {
    public static final Command<Invocation> COMMAND = Command.<Invocation>of(
                    "restore",
                    "<file>",
                    "Makes the data directory of one member of a new cluster from a snapshot of etcd or akkad",
                    RestoreCommand::restore,
                    Flag.text("data-dir", "", "the directory to make, which must be new or empty (default NAME.etcd)"),
                    Flag.text("name", "default", "the member's name"),
                    Flag.text(
                            "initial-cluster",
                            "default=http://localhost:2380",
                            "all members, as NAME=URL between commas"),
                    Flag.text(
                            "initial-cluster-token",
                            "etcd-cluster",
                            "the token of the new cluster: a fresh one keeps it apart"),
                    Flag.text("initial-advertise-peer-urls", "http://localhost:2380", "the member's peer URL"),
                    Flag.bool(
                            "skip-hash-check",
                            "take a file without a hash, such as the database of a member, or with a wrong one"),
                    Flag.integer(
                            "bump-revision",
                            0,
                            "add this to the revision, so that it is ahead of all that clients have seen"),
                    Flag.bool(
                            "mark-compacted",
                            "mark the new revision as compacted, so that watches from older"
                                    + " ones end; with a bump only"),
                    Flag.text("wal-dir", "", "without effect"),
                    Flag.integer("initial-memory-map-size", 0, "without effect"))
            .examples("snapshot restore backup.db --data-dir new.etcd", "a member of a new cluster");

    private RestoreCommand() {}

    private static void restore(Invocation call) throws Failure, IOException {
        Values flags = call.flags();
        long bump = flags.number("bump-revision");
        if (bump < 0) {
            throw Failure.arguments("--bump-revision=" + bump + " (expected: not negative)");
        }
        if (bump > 0 != flags.isSet("mark-compacted")) {
            throw Failure.arguments(
                    bump == 0
                            ? "--mark-compacted disallowed unless --bump-revision > 0"
                            : "--mark-compacted required if --bump-revision > 0");
        }
        Path file = TypedPaths.of(call.words().get(0));
        String name = flags.text("name");
        Io io = new Io(System.in, System.out, System.err, Boolean.getBoolean("akkad.terminal"));
        Path directory =
                TypedPaths.directory(flags.text("data-dir").isEmpty() ? name + ".etcd" : flags.text("data-dir"));
        RestoredMember member;
        long revision;
        try (RestoreBars bars = new RestoreBars(io, System::nanoTime)) {
            member = RestoredMember.of(
                    name,
                    flags.text("initial-cluster"),
                    flags.text("initial-cluster-token"),
                    flags.text("initial-advertise-peer-urls"));
            revision = new Restore(file, flags.isSet("skip-hash-check"), bump).into(directory, member, bars);
        } catch (IllegalArgumentException e) {
            throw new Failure(Failure.ERROR, FileText.of(e));
        }
        call.err()
                .println("restored " + file + " at revision " + revision + " into " + directory + " for "
                        + member.identity());
        Ownership.advice(directory).ifPresent(call.err()::println);
    }
}
