package dev.akkad.tools.follow;

import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.tools.client.ChangeFeed;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.print.Prefixes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * A quick check that the source continues the target's history, before anything is written: a wrong or a restored
 * source must not spoil a standby. The proof is the hash, which comes later.
 */
final class Continuation {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private Continuation() {}

    /** @return the target's revision */
    static long check(Cluster sourceCluster, Cluster targetCluster)
            throws RpcException, IOException, Failure, InterruptedException {
        long revision = targetCluster.revision();
        long sourceRevision = sourceCluster.revision();
        if (revision > sourceRevision) {
            throw Target.diverged("it has revision " + revision + ", the source only " + sourceRevision);
        }
        Source source = sourceCluster.currentMember();
        Source target = targetCluster.currentMember();
        if (source.isCompacted(revision) && targetCluster.revision() == revision) {
            throw Target.stranded("the source has compacted past the target's revision " + revision);
        }
        if (keys(source, revision) != keys(target, revision)) {
            throw Target.diverged("at revision " + revision + " they have different numbers of keys");
        }
        boolean hasEvents = revision > 1 && !source.isCompacted(revision - 1) && !target.isCompacted(revision - 1);
        if (hasEvents && !events(source, revision).equals(events(target, revision))) {
            throw Target.diverged("revision " + revision + " is another change");
        }
        return revision;
    }

    static long keys(Source member, long revision) throws RpcException, InterruptedException {
        return member.range(
                        RangeRequest.newBuilder()
                                .setKey(Prefixes.ALL)
                                .setRangeEnd(Prefixes.ALL)
                                .setCountOnly(true),
                        revision)
                .getCount();
    }

    private static List<Event> events(Source member, long revision)
            throws RpcException, IOException, InterruptedException {
        try (ChangeFeed feed = member.feed(revision)) {
            for (Deadline deadline = Deadline.after(TIMEOUT); !deadline.isOver(); ) {
                List<ChangeFeed.Revision> revisions = feed.poll(TIMEOUT);
                if (!revisions.isEmpty()) {
                    return revisions.get(0).events();
                }
            }
            throw RpcException.timedOut("");
        } catch (ChangeFeed.GapException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
