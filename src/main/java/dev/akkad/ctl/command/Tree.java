package dev.akkad.ctl.command;

import dev.akkad.ctl.cli.Command;
import java.util.List;

/** All commands of {@code akkadctl}. */
public final class Tree {
    private Tree() {}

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
                        StandbyCommands.STANDBY.or("sta"), // unambiguous in earlier releases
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
