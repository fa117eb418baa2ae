package dev.akkad.cli.command;

import dev.akkad.cli.command.auth.AuthCommands;
import dev.akkad.cli.command.auth.RoleCommands;
import dev.akkad.cli.command.auth.UserCommands;
import dev.akkad.cli.command.cluster.AutopilotCommands;
import dev.akkad.cli.command.cluster.EndpointCommands;
import dev.akkad.cli.command.cluster.MaintenanceCommands;
import dev.akkad.cli.command.cluster.MemberCommands;
import dev.akkad.cli.command.cluster.SnapshotCommand;
import dev.akkad.cli.command.keys.ExportCommand;
import dev.akkad.cli.command.keys.HistoryCommands;
import dev.akkad.cli.command.keys.ImportCommand;
import dev.akkad.cli.command.keys.KeyCommands;
import dev.akkad.cli.command.keys.MirrorCommand;
import dev.akkad.cli.command.keys.TreeCommand;
import dev.akkad.cli.command.keys.TxnCommand;
import dev.akkad.cli.command.keys.WatchCommand;
import dev.akkad.cli.command.lease.LeaseCommands;
import dev.akkad.cli.command.lease.LockCommands;
import dev.akkad.cli.command.monitor.AuditCommand;
import dev.akkad.cli.command.monitor.CheckCommands;
import dev.akkad.cli.command.monitor.StatusCommand;
import dev.akkad.cli.command.monitor.TopCommand;
import dev.akkad.toolkit.parser.Command;
import dev.akkad.toolkit.session.Session;
import java.util.List;

/** All commands of {@code akkadctl}. */
public final class CommandTree {
    private CommandTree() {}

    public static Command<Session> of(String program) {
        return Command.group(
                program,
                "A command line client for etcd v3 and akkad.",
                List.of(
                        KeyCommands.GET,
                        KeyCommands.PUT,
                        KeyCommands.DEL,
                        TxnCommand.TXN,
                        KeyCommands.COMPACTION,
                        WatchCommand.WATCH,
                        LeaseCommands.LEASE,
                        MemberCommands.MEMBER,
                        EndpointCommands.ENDPOINT,
                        MaintenanceCommands.ALARM,
                        MaintenanceCommands.DEFRAG,
                        MaintenanceCommands.MOVE_LEADER,
                        MaintenanceCommands.DOWNGRADE,
                        SnapshotCommand.SNAPSHOT.or("s"), // unambiguous in etcdctl
                        BackupCommand.BACKUP,
                        StandbyCommands.FOLLOW,
                        StandbyCommands.STANDBY,
                        LockCommands.LOCK,
                        LockCommands.ELECT,
                        AuthCommands.AUTH.or("aut"), // unambiguous in etcdctl, which has no autopilot
                        AutopilotCommands.AUTOPILOT,
                        KubernetesCommands.KUBERNETES,
                        UserCommands.USER.or("u"), // unambiguous in etcdctl, which has no undo
                        RoleCommands.ROLE,
                        MirrorCommand.MAKE_MIRROR,
                        CheckCommands.CHECK,
                        StatusCommand.STATUS,
                        TopCommand.TOP,
                        AuditCommand.AUDIT,
                        HistoryCommands.HISTORY,
                        HistoryCommands.DIFF,
                        BackupCommand.UNDO,
                        TreeCommand.TREE,
                        ExportCommand.EXPORT,
                        ImportCommand.IMPORT,
                        CompletionCommand.COMPLETION,
                        VersionCommand.OPTIONS,
                        VersionCommand.VERSION));
    }
}
