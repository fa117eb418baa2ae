package dev.akkad.tools.follow;

import dev.akkad.machine.wire.pb.etcdserverpb.LeaseTimeToLiveResponse;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.parser.Failure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Protects clients that bypass the fronts after a cut-over. The fenced etcd still confirms their keep-alives, so they
 * believe that they hold their locks. Until etcd is stopped, this renews at the target what is renewed there, and
 * keeps the fence.
 */
final class Stragglers implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(400);

    private final Context context;
    private final FenceKeeper keeper;
    private final Cluster given;
    private final Cluster target;
    private final long beganNanos = System.nanoTime();
    private final Set<Long> named = new HashSet<>();
    private final Worker worker;
    private volatile Cluster source;
    private long term;

    Stragglers(Context context, FenceKeeper keeper) {
        this.context = context;
        this.keeper = keeper;
        this.given = context.source().copy();
        this.source = given;
        this.target = context.target().copy();
        this.worker =
                new Worker(new Task("renew", INTERVAL, Long.MAX_VALUE, context.workspace()), INTERVAL, this::renew);
    }

    private void renew() throws RpcException, Failure, InterruptedException {
        long elapsedNanos = System.nanoTime() - beganNanos;
        keeper.check(source, target);
        Source member = source.currentMember();
        List<Long> renewed = new ArrayList<>();
        for (LeaseTimeToLiveResponse lease : member.describe(member.leases())) {
            term = term == 0 ? lease.getHeader().getRaftTerm() : term;
            // The remaining TTL is rounded down, so the last renewal is at most this old.
            long ageNanos = TimeUnit.SECONDS.toNanos(lease.getGrantedTTL() - lease.getTTL());
            if (lease.getTTL() > 0 && ageNanos < elapsedNanos) {
                renewed.add(lease.getID());
                // An election restarts every TTL.
                if (ageNanos > 0 && lease.getHeader().getRaftTerm() == term && named.add(lease.getID())) {
                    context.workspace().log("a client still renews lease %x at the source".formatted(lease.getID()));
                }
            }
        }
        if (!renewed.isEmpty()) {
            target.currentMember().renew(renewed);
        }
    }

    /** Returns when none of the source's members takes a connection, or after a signal. */
    void awaitStopOfSource() throws Failure, RpcException {
        try (Roster roster = Roster.of(context.source());
                Cluster all = roster.throughAll()) {
            source = all.copy();
            context.print(CutOver.STOP_SOURCE);
            while (all.isListening()) {
                worker.requireRunning();
                Deadline.after(INTERVAL).await();
            }
            context.print("The source has stopped.");
        } catch (InterruptedException e) {
            context.workspace().log("the source still runs, and its renewals are no longer copied");
        }
    }

    @Override
    public void close() {
        worker.close();
        given.close();
        source.close();
        target.close();
    }
}
