package dev.akkad.cli.command;

import dev.akkad.cli.parser.Command;
import dev.akkad.cli.parser.Flag;
import dev.akkad.cli.session.BackupFlags;
import dev.akkad.cli.session.LazyAction;
import dev.akkad.cli.session.Session;
import java.util.List;

/** Declares {@code kubernetes}, whose actions need the whole class path. */
final class KubernetesCommands {
    private static final Flag ENABLE_AUTH =
            Flag.bool("enable-auth", "turn authentication on, and give root this command's password");

    private static final Command<Session> RECOVER = Command.<Session>of(
                    "recover",
                    "<surviving pod> | backup | empty",
                    "Begins a cluster that has lost its majority anew, from one pod's data, the backup, or nothing",
                    new LazyAction("dev.akkad.kubernetes.Recovery", "run"),
                    Flag.bool("yes", "do it; otherwise only say what would be done"),
                    BackupFlags.GENERATION,
                    Flag.integer("rev", 0, "revision of the backup (default: the newest)"),
                    Flag.duration("timeout", "30m", "how long to wait until the cluster serves"))
            .examples(
                    "kubernetes recover akkad-1 --yes", "loses the writes that akkad-1 has not received",
                    "kubernetes recover backup --yes", "loses the writes that the backup has not stored",
                    "kubernetes recover empty --yes", "begins without any keys");

    private static final Command<Session> CONTROL = Command.<Session>of(
                    "control",
                    "",
                    "Admits and removes members as the StatefulSets change, until stopped",
                    new LazyAction("dev.akkad.kubernetes.Controller", "run"),
                    ENABLE_AUTH)
            .examples("kubernetes control", "the controller's container");

    private static final Command<Session> PREPARE = Command.<Session>of(
                    "prepare",
                    "-- <the member's flags>",
                    "Waits until this pod's member may start; founds or restores the cluster if ordered to",
                    new LazyAction("dev.akkad.kubernetes.Preparation", "run"),
                    ENABLE_AUTH,
                    Flag.bool("has-backup", "found no cluster while BACKUP_TARGET is unset"),
                    BackupFlags.IDENTITY)
            .with(BackupFlags.STORAGE)
            .examples("kubernetes prepare -- --name akkad-0", "the init container; BACKUP_TARGET names the backup");

    private static final Command<Session> STOP = Command.<Session>of(
                    "stop",
                    "",
                    "Hands leadership over, and keeps a member that is scaled away serving until it is removed",
                    new LazyAction("dev.akkad.kubernetes.PreStop", "run"),
                    Flag.duration("linger", "5s", "how long Services take to drop the pod"),
                    Flag.duration("timeout", "45s", "how long to wait for the removal"))
            .examples("kubernetes stop", "the pre-stop hook");

    static final Command<Session> KUBERNETES =
            Command.group("kubernetes", "Runs in the pods of the Helm chart", List.of(RECOVER, CONTROL, PREPARE, STOP));

    private KubernetesCommands() {}
}
