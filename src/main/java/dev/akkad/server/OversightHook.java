package dev.akkad.server;

import dev.akkad.api.audit.AuditLog;
import dev.akkad.api.call.Oversight;
import dev.akkad.api.limit.ClientLimits;
import dev.akkad.api.metrics.Metrics;
import dev.akkad.api.usage.TopClients;
import dev.akkad.base.input.FileText;
import dev.akkad.member.client.calls.MemberNode;
import dev.akkad.member.health.meter.Guard;
import dev.akkad.member.runtime.settings.QueueLimits;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.server.config.OversightFlags;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.StartupException;
import dev.akkad.server.log.AuditFile;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Opens a member's audit log, limits and tracer before its data is touched, and closes them at its end. */
final class OversightHook implements AutoCloseable {
    private final Oversight oversight;
    private @Nullable ScheduledExecutorService reloads;
    private final Map<Guard, BooleanSupplier> guards = new EnumMap<>(Guard.class);
    private volatile @Nullable MemberNode member;

    /** @throws StartupException if a file cannot be used */
    OversightHook(ServerSettings settings, Metrics metrics) {
        OversightFlags flags = settings.oversight();
        try {
            this.oversight = new Oversight(
                    new TopClients(System.nanoTime()),
                    flags.limits() == null
                            ? null
                            : limits(flags.limits(), settings.limits().queues(), metrics),
                    flags.audit() == null ? null : audit(flags.audit(), metrics),
                    TracingHook.start(settings));
        } catch (RuntimeException e) {
            stopReloads();
            throw e;
        }
    }

    private ClientLimits limits(Path file, QueueLimits queues, Metrics metrics) {
        ClientLimits limits = new ClientLimits(queues);
        LimitsReload reload = new LimitsReload(file, limits);
        metrics.bindLimits(limits.meter(), reload::isCurrent);
        guards.put(Guard.CLIENT_LIMITS, () -> !reload.isCurrent());
        reloads = Executors.newSingleThreadScheduledExecutor(new DefaultThreadFactory("akkad-limits", true));
        var unused = reloads.scheduleWithFixedDelay(reload::poll, 0, LimitsReload.POLL_MILLIS, TimeUnit.MILLISECONDS);
        return limits;
    }

    private AuditLog audit(OversightFlags.Audit flags, Metrics metrics) {
        try {
            AuditLog log = AuditLog.start(flags.policy(), AuditFile.open(flags.file(), flags.rotation()), this::isUser);
            metrics.bindAudit(log);
            guards.put(Guard.AUDIT_LOG, log::isFailing);
            return log;
        } catch (IOException e) {
            throw StartupException.refused("cannot use --audit-log " + flags.file() + ": " + FileText.of(e));
        }
    }

    private boolean isUser(String name) {
        MemberNode node = member;
        return node != null && node.hasUser(name);
    }

    void started(MemberNode node) {
        member = node;
        guards.forEach(node.meters().ports()::bindGuard);
        if (oversight.audit() != null) {
            node.ownChanges().onClusterChange(oversight.audit()::clusterChange);
            node.ownChanges().onOwnMemberChange(oversight.audit()::memberChange);
        }
    }

    /** Writes the last lines, with those of pending writes, which the other members may still commit. */
    void beforeExit(ExitReason reason) {
        MemberNode node = member;
        // After a broken invariant, nothing may delay the exit.
        if (node != null && oversight.audit() != null && reason != ExitReason.INVARIANT) {
            node.failRequests();
            oversight.audit().close();
        }
    }

    Oversight oversight() {
        return oversight;
    }

    /** Call when the connections are closed, which ends the spans of streams. */
    CompletionStage<Void> stopTracing(long sinceNanos) {
        return TracingHook.stop(oversight.tracer(), sinceNanos);
    }

    private void stopReloads() {
        if (reloads != null) {
            reloads.shutdown();
        }
    }

    @Override
    public void close() {
        stopReloads();
        if (oversight.audit() != null) {
            oversight.audit().close();
        }
    }
}
