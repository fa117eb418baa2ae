package dev.akkad.member.client.calls;

import dev.akkad.machine.Machine;
import dev.akkad.machine.browse.KeyBrowser;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.member.client.AutopilotStatus;
import dev.akkad.member.client.Diagnosis;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.Occupancy;
import dev.akkad.member.client.Reply;
import dev.akkad.member.client.admission.Admission;
import dev.akkad.member.client.auth.Credentials;
import dev.akkad.member.consensus.state.LogTail;
import dev.akkad.member.health.MemberReports;
import dev.akkad.member.health.ReportExchange;
import dev.akkad.member.health.verdict.BackupState;
import dev.akkad.member.health.verdict.ClusterView;
import dev.akkad.member.health.verdict.Takers;
import dev.akkad.member.peer.state.PeerReports;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.member.runtime.time.Clock;
import dev.akkad.member.watch.SessionsCommand;
import dev.akkad.member.watch.StreamSummary;
import dev.akkad.raft.WitnessState;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What the page may see of a member beyond {@link Member}. Only {@link #leasesByExpiry} needs a leader, and nothing
 * changes the cluster. Thread-safe.
 */
public final class Inspection implements Diagnosis {
    private final MemberContext member;
    private final MemberNode node;

    public Inspection(MemberContext member, MemberNode node) {
        this.member = member;
        this.node = node;
    }

    public Member member() {
        return node;
    }

    public MemberReports reports() {
        return node.reports;
    }

    public ReportExchange exchange() {
        return node.exchange;
    }

    @Override
    public Clock clock() {
        return member.env().clock();
    }

    public MemberSettings settings() {
        return member.env().settings();
    }

    @Override
    public Supplier<ClusterView> survey(String viewer) {
        long asked = clock().monotonicMillis();
        node.exchange.askPeers();
        return () -> new Observer(member, node, asked).look(takers(viewer));
    }

    @Override
    public Optional<Occupancy> occupancy(String viewer) {
        Admission admission = node.admission;
        return Optional.ofNullable(node.machine())
                .map(machine -> new Occupancy(
                        machine,
                        viewer,
                        admission.tenantRoom::withLastRefusal,
                        () -> admission.tenantChanges.capacity(machine)));
    }

    private Takers takers(String viewer) {
        return occupancy(viewer).map(Occupancy::takers).orElse(Takers.NONE);
    }

    @Override
    public Lineage lineage() {
        return member.peerState().histories.lineage();
    }

    @Override
    public BackupState backup() {
        return new Observer(member, node, clock().monotonicMillis()).backup();
    }

    @Override
    public AutopilotStatus autopilot() {
        return new AutopilotStatus(
                lineage(),
                settings().autopilot().enabled(),
                node.meters().autopilot().isPaused(),
                settings().reconfiguration().learnersMax());
    }

    /** What anybody may see, from the reports at hand; see {@link ReportExchange#askPeers}. */
    public ClusterView view() {
        return new Observer(member, node, clock().monotonicMillis() - PeerReports.CURRENT_MILLIS).look(takers(""));
    }

    /** This member's role and the end of its log. */
    public LogTail tail() {
        return member.raftState().tail();
    }

    public WitnessState witness() {
        return member.raftState().witness();
    }

    /** Rises with every change of users, roles or passwords; 0 until the state is whole. */
    public long authRevision() {
        Machine machine = node.machine();
        return machine == null ? 0 : machine.accounts().revision();
    }

    @Override
    public void verify(String name, String password, Reply<Outcome> reply) {
        node.authenticator().verify(name, password, reply);
    }

    /** Gives the keys to {@code then} if the caller may read all of {@code range}; refuses otherwise. */
    public void browse(Credentials caller, KeyRange range, Reply<Outcome> refusal, Consumer<KeyBrowser> then) {
        node.identified(caller, refusal, (machine, principal) -> {
            EtcdError error = machine.watchRefusal(principal, range);
            if (error == null) {
                then.accept(machine.browser());
            } else {
                refusal.complete(new Outcome.Refused(error));
            }
        });
    }

    /** Gives the keys to {@code then} with the parts of {@code range} that the caller may read; refuses if none. */
    public void browseReadable(
            Credentials caller, KeyRange range, Reply<Outcome> refusal, BiConsumer<KeyBrowser, List<KeyRange>> then) {
        node.identified(caller, refusal, (machine, principal) -> {
            EtcdError error = machine.watchRefusal(principal, range);
            if (error == null) {
                then.accept(machine.browser(), List.of(range));
                return;
            }
            List<KeyRange> parts = machine.accounts().readable(principal.user()).stream()
                    .map(permission -> range.intersection(new KeyRange(permission.key(), permission.end())))
                    .flatMap(Optional::stream)
                    .toList();
            if (error == EtcdError.PERMISSION_DENIED && !parts.isEmpty()) {
                then.accept(machine.browser(), parts);
            } else {
                refusal.complete(new Outcome.Refused(error));
            }
        });
    }

    /** A page of the leader's leases, soonest to expire first: {@code Response.LeaseLeases}. For root's eyes only. */
    public void leasesByExpiry(long skip, int limit, Reply<Outcome> reply) {
        node.leaseRequests.listByExpiry(skip, limit, reply);
    }

    /** Has every watch stream describe itself, each on its own thread. For root's eyes only. */
    public void describeWatches(Consumer<StreamSummary> to) {
        member.watches().tell(new SessionsCommand.Describe(to));
    }
}
