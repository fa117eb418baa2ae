package dev.akkad.tools.follow;

import dev.akkad.machine.Fences;
import dev.akkad.machine.request.Response.AlarmMember;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Client;
import dev.akkad.tools.client.ClientSettings;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.client.RpcException;
import dev.akkad.tools.cutover.CutOverProtocol;
import dev.akkad.tools.cutover.Refusal;
import dev.akkad.tools.daemon.Task;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code follow --unfence}. Lifting the fence beside a target that serves would leave two clusters that take writes, so
 * every endpoint must show that the target has lost its data. What cannot be seen from here needs {@code --force}.
 */
record Unfencing(Session session, Cluster source, ClientSettings target, Advice advice) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    void run() throws RpcException, Refusal, Failure, InterruptedException {
        if (source.hasStandbyState()) {
            requireLost(List.of());
            throw Failure.error("--unfence is for etcd")
                    .withHint("akkadctl: a promotion lets an akkad source serve again, and bumps its revision:"
                            + advice.promoteSource());
        }
        ClusterParty fenced = new ClusterParty(source);
        List<AlarmMember> fences = Fences.among(fenced.alarms());
        if (fences.isEmpty()) {
            session.println("The source is not fenced.");
            return;
        }
        List<String> doubts = requireLost(fences);
        if (!doubts.isEmpty() && !session.flags().isSet("force")) {
            throw Failure.error("cannot tell whether the target is lost: " + String.join("; ", doubts))
                    .withHint("akkadctl: the fence is for the cluster whose id ends in " + Fences.target(fences.get(0))
                            + ". Make sure that none of its members runs, or can start again. Only then:"
                            + advice.follow("--unfence", "--force"));
        }
        CutOverProtocol.lift(fenced, fences);
        session.println("Lifted the fence: the source serves. Do not start the target again on its old data.");
    }

    /** Returns what leaves a doubt. One wiped member may have founded a cluster of its own, so each is asked. */
    private List<String> requireLost(List<AlarmMember> fences) throws Refusal, Failure, InterruptedException {
        List<String> doubts = new ArrayList<>();
        for (Address address : target.addresses()) {
            if (!address.takesConnections(TIMEOUT)) {
                doubts.add("nobody answers at " + address.text());
                continue;
            }
            try (Client client = new Client(target.at(List.of(address)), session.loops())) {
                Cluster member = Cluster.connect(client, Deadline.after(TIMEOUT));
                CutOverProtocol.requireLost(new ClusterParty(member));
                if (!fences.stream().allMatch(fence -> Fences.isFor(fence, member.id()))) {
                    doubts.add("%s answers for another cluster, %x".formatted(address.text(), member.id()));
                }
            } catch (RpcException e) {
                throw Failure.error("the target is not lost: a member runs at " + address.text())
                        .withHint("akkadctl: it does not answer (" + Task.describe(e)
                                + "); bring its majority back, or stop it");
            }
        }
        return doubts;
    }
}
