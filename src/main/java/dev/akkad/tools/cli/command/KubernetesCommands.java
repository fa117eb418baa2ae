package dev.akkad.tools.cli.command;

import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.session.BackupFlags;
import dev.akkad.tools.session.LazyAction;
import dev.akkad.tools.session.Session;
import java.util.List;

/** Declares {@code kubernetes}, whose actions need the whole class path. */
final class KubernetesCommands {
    private static final Flag ENABLE_AUTH =
            Flag.bool("enable-auth", "turn authentication on, and give root this command's password");

    private static final Flag HAS_BACKUP =
            Flag.bool("has-backup", "there is a backup, even while BACKUP_TARGET is unset");
    private static final Flag YES = Flag.bool("yes", "do it; otherwise only say what would be done");

    private static final Command<Session> RECOVER = Command.<Session>of(
                    "recover",
                    "[<surviving pod> | backup | empty]",
                    "Begins a cluster anew, from one pod's data, the backup, or nothing",
                    new LazyAction("dev.akkad.tools.kubernetes.Recovery", "run"),
                    YES,
                    BackupFlags.GENERATION,
                    Flag.integer("rev", 0, "revision of the backup (default: the newest)"),
                    Flag.duration("timeout", "30m", "how long to wait until the cluster serves"),
                    Flag.text("directory", "data", "which data of the pod's volume, such as data.before-1798761600"),
                    Flag.bool("discard-newer", "take the pod's data although the backup has more"),
                    Flag.bool("replace", "do it even if the cluster serves"),
                    HAS_BACKUP)
            .with(BackupFlags.STORAGE)
            .examples(
                    "kubernetes recover",
                    "lists the choices, each with its command",
                    "kubernetes recover backup --rev 4711 --replace --yes",
                    "takes a serving cluster back",
                    "kubernetes recover akkad-1 --yes",
                    "loses the writes that akkad-1 has not received",
                    "kubernetes recover backup --yes",
                    "loses the writes that the backup has not stored",
                    "kubernetes recover empty --yes",
                    "begins without any keys");

    private static final Command<Session> CONTROL = Command.<Session>of(
                    "control",
                    "",
                    "Admits, updates and removes members as the StatefulSets change, until stopped",
                    new LazyAction("dev.akkad.tools.kubernetes.Controller", "run"),
                    ENABLE_AUTH,
                    HAS_BACKUP)
            .with(BackupFlags.STORAGE)
            .examples("kubernetes control", "the controller's container");

    private static final Command<Session> PREPARE = Command.<Session>of(
                    "prepare",
                    "-- <the member's flags>",
                    "Waits until this pod's member may start; founds or restores the cluster if ordered to",
                    new LazyAction("dev.akkad.tools.kubernetes.Preparation", "run"),
                    ENABLE_AUTH,
                    HAS_BACKUP,
                    BackupFlags.IDENTITY)
            .with(BackupFlags.STORAGE)
            .examples("kubernetes prepare -- --name akkad-0", "the init container; BACKUP_TARGET names the backup");

    private static final Command<Session> STOP = Command.<Session>of(
                    "stop",
                    "",
                    "Hands leadership over, and keeps a member serving while the cluster needs it",
                    new LazyAction("dev.akkad.tools.kubernetes.PreStop", "run"),
                    Flag.duration("linger", "5s", "how long Services take to drop the pod"),
                    Flag.duration("timeout", "45s", "how long to wait for the removal"),
                    Flag.duration("patience", "0s", "how long an update waits while the majority needs this member"))
            .examples("kubernetes stop", "the pre-stop hook");

    private static final Command<Session> WITHDRAW = Command.<Session>of(
                    "withdraw",
                    "",
                    "Takes back a recovery that has not been carried out",
                    new LazyAction("dev.akkad.tools.kubernetes.Decisions", "withdraw"))
            .examples("kubernetes withdraw", "when the lost volumes have returned");

    private static final Command<Session> DISMISS = Command.<Session>of(
                    "dismiss",
                    "<pod>",
                    "Lets a pod keep its newer or foreign data aside, and join the serving cluster",
                    new LazyAction("dev.akkad.tools.kubernetes.Decisions", "dismiss"),
                    YES)
            .examples("kubernetes dismiss akkad-1 --yes", "its volume has returned after a restore");

    private static final Command<Session> SECRETS = Command.<Session>of(
                    "secrets",
                    "<JSON>",
                    "Generates the certificates and the password that the release lacks",
                    new LazyAction("dev.akkad.tools.kubernetes.Secrets", "run"))
            .examples("kubernetes secrets '{\"password\":true}'", "the Job before an installation or upgrade");

    private static final Command<Session> AWAIT = Command.<Session>of(
                    "await",
                    "<checksum>",
                    "Waits until every pod is updated and ready",
                    new LazyAction("dev.akkad.tools.kubernetes.Rollout", "run"))
            .examples("kubernetes await 3f9a1c0b7e", "what Helm waits for under OnDelete");

    static final Command<Session> KUBERNETES = Command.group(
            "kubernetes",
            "Runs in the pods of the Helm chart",
            List.of(RECOVER, WITHDRAW, DISMISS, CONTROL, PREPARE, STOP, SECRETS, AWAIT));

    private KubernetesCommands() {}
}
