package dev.akkad.tools.cli.command;

import dev.akkad.tools.cli.command.auth.AuthCommands;
import dev.akkad.tools.cli.command.auth.RoleCommands;
import dev.akkad.tools.cli.command.auth.TenantCommands;
import dev.akkad.tools.cli.command.auth.UserCommands;
import dev.akkad.tools.cli.command.cluster.AutopilotCommands;
import dev.akkad.tools.cli.command.cluster.EndpointCommands;
import dev.akkad.tools.cli.command.cluster.MaintenanceCommands;
import dev.akkad.tools.cli.command.cluster.MemberCommands;
import dev.akkad.tools.cli.command.cluster.SnapshotCommand;
import dev.akkad.tools.cli.command.keys.ExportCommand;
import dev.akkad.tools.cli.command.keys.HistoryCommands;
import dev.akkad.tools.cli.command.keys.ImportCommand;
import dev.akkad.tools.cli.command.keys.KeyCommands;
import dev.akkad.tools.cli.command.keys.MirrorCommand;
import dev.akkad.tools.cli.command.keys.TreeCommand;
import dev.akkad.tools.cli.command.keys.TxnCommand;
import dev.akkad.tools.cli.command.keys.WatchCommand;
import dev.akkad.tools.cli.command.lease.LeaseCommands;
import dev.akkad.tools.cli.command.lease.LockCommands;
import dev.akkad.tools.cli.command.monitor.AuditCommand;
import dev.akkad.tools.cli.command.monitor.CheckCommands;
import dev.akkad.tools.cli.command.monitor.StatusCommand;
import dev.akkad.tools.cli.command.monitor.TopCommand;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.session.Session;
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
                        TenantCommands.TENANT,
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
