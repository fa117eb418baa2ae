package dev.akkad.ctl.command;

import dev.akkad.ctl.cli.Failure;
import dev.akkad.ctl.client.Address;
import dev.akkad.ctl.client.Client;
import dev.akkad.ctl.client.Deadline;
import dev.akkad.ctl.client.RpcException;
import dev.akkad.ctl.client.Rpcs.MaintenanceCalls;
import dev.akkad.input.GoText;
import dev.akkad.wire.pb.etcdserverpb.HashKVRequest;
import dev.akkad.wire.pb.etcdserverpb.HashKVResponse;
import dev.akkad.wire.pb.etcdserverpb.Member;
import dev.akkad.wire.pb.etcdserverpb.StatusRequest;
import dev.akkad.wire.pb.etcdserverpb.StatusResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
                throw new Failure(Failure.ERROR, member.getName() + " still runs; stop it first");
            }
        } catch (RpcException e) {
            throw new Failure(
                    Failure.ERROR,
                    member.getName() + " may still run: its client URL accepts calls (" + e.getMessage() + ")");
        }
    }

    /** @param excluded the members that do not count even if they answer */
    void requireMajority(List<Member> members, Set<Long> excluded) throws Failure, InterruptedException {
        List<Member> voters = voters(members);
        List<String> missing = new ArrayList<>();
        for (Member voter : voters) {
            if (excluded.contains(voter.getID()) || !answers(voter)) {
                missing.add(voter.getName().isEmpty() ? GoText.hex(voter.getID()) : voter.getName());
            }
        }
        if (2 * missing.size() >= voters.size()) {
            throw new Failure(
                    Failure.ERROR,
                    "the other members are no majority; unreachable or corrupt: " + String.join(", ", missing));
        }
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
            Optional<HashKVResponse> hash = hash(voter, deadline);
            if (hash.isEmpty()) {
                return Optional.of("member " + GoText.hex(voter.getID()) + " cannot be asked for its hash");
            }
            hashes.add(List.of(
                    hash.get().getHeader().getRevision(), (long) hash.get().getHash()));
        }
        return hashes.size() == 1 ? Optional.empty() : Optional.of("the members' hashes differ");
    }

    private Optional<HashKVResponse> hash(Member member, Deadline deadline)
            throws RpcException, Failure, InterruptedException {
        for (String url : member.getClientURLsList()) {
            if (answers(member.toBuilder().clearClientURLs().addClientURLs(url).build())) {
                try (Client client = at(url)) {
                    return Optional.of(
                            client.call(MaintenanceCalls.HASH_KV, HashKVRequest.getDefaultInstance(), deadline));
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
