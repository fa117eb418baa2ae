package dev.akkad.tools.cli.utl;

import dev.akkad.base.Shell;
import dev.akkad.base.input.FileText;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.server.Restore;
import dev.akkad.server.RestoredMember;
import dev.akkad.store.DataDir;
import dev.akkad.store.RestoreArea;
import dev.akkad.store.directory.Ownership;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Invocation;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.Io;
import dev.akkad.tools.session.SnapshotFlags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** {@code snapshot restore} of every program: creates the data directory of one member of a new cluster. */
public final class RestoreCommand {
    public static final Command<Invocation> COMMAND = Command.<Invocation>of(
                    "restore",
                    "<file>",
                    "Creates the data directory of one member of a new cluster from an etcd or akkad snapshot",
                    call -> {
                        Io io = new Io(System.in, System.out, System.err, Boolean.getBoolean("akkad.terminal"));
                        restore(call.words().get(0), call.flags(), io, call.err()::println);
                    })
            .with(SnapshotFlags.RESTORE)
            .examples("snapshot restore backup.db --data-dir new.etcd", "a member of a new cluster");

    private RestoreCommand() {}

    /** Draws progress bars on {@code io} and passes the closing messages to {@code report}. */
    static void restore(String file, Values flags, Io io, Consumer<String> report) throws Failure, IOException {
        RestoreArea.Options options = options(flags);
        String name = flags.text("name");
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
            Path source = TypedPaths.of(file);
            SnapshotFiles.requireSeekable(source);
            if (DataDir.isFounded(source)) {
                throw Failure.error("read " + file + ": is a directory")
                        .withHint("Save it as a file first:\n  akkadutl snapshot save " + Shell.quote(file)
                                + " backup.db");
            }
            revision = new Restore(source, flags.isSet("skip-hash-check"), options).into(directory, member, bars);
        } catch (IllegalArgumentException e) {
            throw Failure.error(FileText.of(e));
        }
        report.accept(
                "restored " + file + " at revision " + revision + " into " + directory + " for " + member.identity());
        Ownership.advice(directory).ifPresent(report);
    }

    private static RestoreArea.Options options(Values flags) throws Failure {
        boolean isStandby = flags.isSet("standby");
        long bump = isStandby && !flags.isGiven("bump-revision") ? 0 : flags.number("bump-revision");
        if (bump < 0) {
            throw Failure.arguments("--bump-revision=" + bump + " (expected: not negative)");
        } else if (flags.isGiven("mark-compacted") && bump > 0 != flags.isSet("mark-compacted")) {
            throw Failure.arguments(
                    bump == 0
                            ? "--mark-compacted disallowed unless --bump-revision > 0"
                            : "--mark-compacted required if --bump-revision > 0");
        } else if (isStandby && bump > 0) {
            throw Failure.arguments("--standby excludes --bump-revision: a standby keeps the revisions of its source");
        }
        return new RestoreArea.Options(bump, isStandby);
    }
}
