package dev.akkad.tools.follow;

import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.daemon.Source;
import dev.akkad.tools.parser.Failure;
import java.io.IOException;

/** Compares HashKV between clusters. Two hashes say something only at the same revision and compact revision. */
final class Hashes {
    private Hashes() {}

    /**
     * @return true if the hashes are equal, false if they cannot be compared
     * @throws Failure if they differ
     */
    static boolean compare(HashKVResponse expected, Cluster target) throws RpcException, Failure, InterruptedException {
        long revision = expected.getHashRevision();
        Source member = target.currentMember();
        try {
            // For the compact revision by number, a member returns the hash from before that compaction.
            HashKVResponse found = member.hash(revision == expected.getCompactRevision() ? 0 : revision);
            if (found.getHashRevision() != revision || compactRevision(found) != compactRevision(expected)) {
                return false;
            }
            if (found.getHash() == expected.getHash()) {
                return true;
            }
            if (compactRevision(found) > 0 && Continuation.keys(member, revision) == 0) {
                return false; // without keys, etcd's hash depends on how far it has got with the compaction
            }
            throw Target.diverged("HashKV of revision %d is %s there, and %s at the source"
                    .formatted(
                            revision,
                            Integer.toUnsignedString(found.getHash()),
                            Integer.toUnsignedString(expected.getHash())));
        } catch (RpcException e) {
            if (!e.isCompacted()) {
                throw e;
            }
            return false;
        }
    }

    private static long compactRevision(HashKVResponse hash) {
        return Math.max(0, hash.getCompactRevision());
    }

    static void requireSameCompactions(Cluster source, Cluster target)
            throws RpcException, IOException, Failure, InterruptedException {
        long revision = target.revision();
        long compacted = target.currentMember().compactRevision(0, revision);
        if (compacted > 1 && !source.currentMember().isCompacted(compacted - 1)) {
            throw new IOException("the hashes cannot be compared until the source is compacted to revision " + compacted
                    + " too; switch the target's auto-compaction off");
        }
    }
}
