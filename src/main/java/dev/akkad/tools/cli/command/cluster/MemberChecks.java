package dev.akkad.tools.cli.command.cluster;

import dev.akkad.base.input.GoText;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.pb.autopilotpb.AutopilotStatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.StatusResponse;
import dev.akkad.machine.wire.pb.verdictpb.VerdictRequest;
import dev.akkad.machine.wire.pb.verdictpb.VerdictResponse;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.client.Rpcs.AutopilotCalls;
import dev.akkad.tools.client.Rpcs.MaintenanceCalls;
import dev.akkad.tools.client.Rpcs.VerdictCalls;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/** Asks single members at their client URLs. An answer from another member at that address does not count. */
final class MemberChecks {
    /** Applies even without a {@code --command-timeout}, since a stopped member never answers. */
    private static final Duration STATUS_TIMEOUT_MAX = Duration.ofSeconds(30);

    private final Session session;

    MemberChecks(Session session) {
        this.session = session;
    }

    /** Empty if the member is not there. @throws RpcException if something accepts the call, but gives no status */
    Optional<StatusResponse> status(Member member) throws RpcException, Failure, InterruptedException {
        for (String url : member.getClientURLsList()) {
            try (Client client = at(url)) {
                StatusResponse status = client.call(
                        MaintenanceCalls.STATUS,
                        StatusRequest.getDefaultInstance(),
                        session.deadline().within(STATUS_TIMEOUT_MAX));
                if (status.getHeader().getMemberId() == member.getID()) {
                    return Optional.of(status);
                }
            } catch (RpcException e) {
                if (e.tried().isEmpty()) {
                    throw e;
                }
            }
        }
        return Optional.empty();
    }

    void requireStopped(Member member) throws Failure, InterruptedException {
        try {
            if (status(member).isPresent()) {
                throw Failure.error(member.getName() + " still runs; stop it first");
            }
        } catch (RpcException e) {
            throw Failure.error(
                    member.getName() + " may still run: its client URL accepts calls (" + e.getMessage() + ")");
        }
    }

    /** The voters that answer. @param excluded the members that do not count even if they answer */
    List<Member> requireMajority(List<Member> members, Set<Long> excluded) throws Failure, InterruptedException {
        List<Member> voters = voters(members);
        List<Member> sound = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        for (Member voter : voters) {
            if (excluded.contains(voter.getID()) || !answers(voter)) {
                missing.add(voter.getName().isEmpty() ? GoText.hex(voter.getID()) : voter.getName());
            } else {
                sound.add(voter);
            }
        }
        if (2 * missing.size() >= voters.size()
                && !(voters.size() == 2 && sound.size() == 1 && hasTakenOver(sound.get(0)))) {
            throw Failure.error(
                    "the other members are no majority; unreachable or corrupt: " + String.join(", ", missing));
        }
        return sound;
    }

    /** The member list shows both members of a pair as voters, even while one is the only voter. */
    private boolean hasTakenOver(Member member) throws Failure, InterruptedException {
        for (String url : member.getClientURLsList()) {
            try (Client client = at(url)) {
                VerdictResponse verdict = client.call(
                        VerdictCalls.GET,
                        VerdictRequest.getDefaultInstance(),
                        session.deadline().within(STATUS_TIMEOUT_MAX));
                if (verdict.getJudge().equals(member.getName())) {
                    return verdict.getIsLeader()
                            && verdict.getFindingsList().stream()
                                    .anyMatch(finding -> finding.getKind().equals("one-copy"));
                }
            } catch (RpcException e) {
                // etcd has no verdict, and another URL may answer.
            }
        }
        return false;
    }

    /**
     * Compares at the latest revision that all have, so writes may go on.
     *
     * @return false if a compaction or a restart came between
     * @throws Failure if they differ
     */
    boolean confirmEqualHashes(List<Member> members, Deadline deadline)
            throws RpcException, Failure, InterruptedException {
        List<HashKVResponse> hashes = hashes(members, 0, deadline);
        LongSummaryStatistics revisions = hashes.stream()
                .mapToLong(hash -> hash.getHeader().getRevision())
                .summaryStatistics();
        if (revisions.getMin() < revisions.getMax()) {
            hashes = hashes(members, revisions.getMin(), deadline);
        }
        if (hashes.size() < members.size()
                || hashes.stream()
                                .map(HashKVResponse::getCompactRevision)
                                .distinct()
                                .count()
                        > 1) {
            return false;
        }
        if (hashes.stream().map(HashKVResponse::getHash).distinct().count() > 1) {
            throw Failure.error("the other members' hashes differ, so a new one could copy corrupt data")
                    .withHint("akkadctl: see docs/repair/corruption.md");
        }
        return true;
    }

    private List<HashKVResponse> hashes(List<Member> members, long revision, Deadline deadline)
            throws RpcException, Failure, InterruptedException {
        List<HashKVResponse> hashes = new ArrayList<>();
        for (Member member : members) {
            hash(member, revision, deadline).ifPresent(hashes::add);
        }
        return hashes;
    }

    /** The lowest {@code --max-learners} of these members, since any may lead; empty for etcd and older releases. */
    OptionalInt learnersMax(List<Member> members) throws RpcException, Failure, InterruptedException {
        IntStream.Builder limits = IntStream.builder();
        for (Member member : members) {
            for (String url : member.getClientURLsList()) {
                if (!answers(
                        member.toBuilder().clearClientURLs().addClientURLs(url).build())) {
                    continue;
                }
                try (Client client = at(url)) {
                    limits.add(client.call(
                                    AutopilotCalls.STATUS,
                                    AutopilotStatusRequest.getDefaultInstance(),
                                    session.deadline())
                            .getMaxLearners());
                } catch (RpcException e) {
                    if (e.code() != GrpcCode.UNIMPLEMENTED) {
                        throw e;
                    }
                }
            }
        }
        return limits.build().min();
    }

    boolean answers(Member member) throws Failure, InterruptedException {
        try {
            return status(member).isPresent();
        } catch (RpcException e) {
            return false;
        }
    }

    /** Why the voters' data may differ; empty if they are equal. Needs a CORRUPT alarm, which stops all writes. */
    Optional<String> disagreement(List<Member> members, Deadline deadline)
            throws RpcException, Failure, InterruptedException {
        Set<List<Long>> hashes = new HashSet<>();
        for (Member voter : voters(members)) {
            Optional<HashKVResponse> hash = hash(voter, 0, deadline);
            if (hash.isEmpty()) {
                return Optional.of("member " + GoText.hex(voter.getID()) + " cannot be asked for its hash");
            }
            hashes.add(List.of(
                    hash.get().getHeader().getRevision(), (long) hash.get().getHash()));
        }
        return hashes.size() == 1 ? Optional.empty() : Optional.of("the members' hashes differ");
    }

    private Optional<HashKVResponse> hash(Member member, long revision, Deadline deadline)
            throws RpcException, Failure, InterruptedException {
        for (String url : member.getClientURLsList()) {
            if (answers(member.toBuilder().clearClientURLs().addClientURLs(url).build())) {
                try (Client client = at(url)) {
                    return Optional.of(client.call(
                            MaintenanceCalls.HASH_KV,
                            HashKVRequest.newBuilder().setRevision(revision).build(),
                            deadline));
                }
            }
        }
        return Optional.empty();
    }

    private Client at(String url) throws Failure {
        return session.client().loggedInAt(List.of(Address.parse(url)));
    }

    private static List<Member> voters(List<Member> members) {
        return members.stream().filter(member -> !member.getIsLearner()).toList();
    }
}
