package dev.akkad.member.membership.autopilot;

import dev.akkad.machine.Machine;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.membership.belonging.FounderRules;
import dev.akkad.member.membership.belonging.FounderRules.Answer;
import dev.akkad.member.membership.belonging.JoinRequest;
import dev.akkad.member.membership.belonging.Summons;
import dev.akkad.member.membership.join.JoinTransport;
import dev.akkad.member.peer.state.PeerHistories;
import dev.akkad.member.runtime.settings.MemberIds;
import dev.akkad.member.runtime.settings.MemberSettings;
import dev.akkad.store.directory.Supersession;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends and obeys each {@link Summons}, as {@link FounderRules} decide. Thread-safe. */
public final class Summonses {
    private final RuleContext context;
    private final MemberSettings settings;
    private final PeerHistories histories;
    private final long startedMillis;
    private final Set<Long> dialled = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable Consumer<Supersession>> host = new AtomicReference<>();
    private volatile JoinTransport transport = (request, reply) -> reply.accept(Optional.empty());

    Summonses(RuleContext context) {
        this.context = context;
        this.settings = context.env().settings();
        this.histories = context.peerState().histories;
        this.startedMillis = context.nowMillis();
    }

    void connect(JoinTransport peers) {
        transport = peers;
    }

    /**
     * @param dismissed the histories against which an operator has decided
     * @param stop called at most once; it must record its argument and stop the member
     */
    public void obey(Set<Long> dismissed, Consumer<Supersession> stop) {
        histories.dismiss(dismissed);
        host.set(stop);
    }

    public static boolean isLoneFounder(Machine machine) {
        return FounderRules.isLone(
                machine.lineage(),
                machine.members().size(),
                machine.removedMembers().size());
    }

    /** The member, present or removed, from whose id alone the cluster id derives; empty if several have founded. */
    OptionalLong founder(Machine machine) {
        return Stream.concat(machine.members().stream().map(MemberRecord::id), machine.removedMembers().stream())
                .mapToLong(id -> id)
                .filter(id -> MemberIds.cluster(List.of(id)) == settings.clusterId())
                .findFirst();
    }

    /** Call once a second. */
    public void send() {
        Machine machine = context.machine();
        Lineage own = histories.lineage();
        if (machine == null || !context.raftState().leads() || !own.hasId()) {
            return;
        }
        for (MemberRecord member : machine.members()) {
            OptionalLong announced = histories.of(member.id());
            if (member.id() != context.self() && !announced.equals(OptionalLong.of(own.id()))) {
                founder(machine).ifPresent(founder -> {
                    if (FounderRules.summons(founder, machine.removedMembers(), member.id(), announced)) {
                        summon(founder, member, machine);
                    }
                });
            }
        }
    }

    private void summon(long founder, MemberRecord place, Machine machine) {
        Map<String, List<String>> peers = new TreeMap<>();
        machine.members().stream()
                .filter(member -> member.id() != place.id() && !member.learner())
                .forEach(member -> peers.put(member.name(), member.peerUrls()));
        Lineage own = machine.lineage();
        Summons summons = new Summons(
                founder, own.id(), own.timeMillis(), context.env().clock().wallMillis() - own.timeMillis(), peers);
        if (dialled.add(place.id())) {
            transport.ask(
                    JoinRequest.summoning(settings.name(), settings.autopilot(), place.peerUrls(), summons),
                    answer -> dialled.remove(place.id()));
        }
    }

    /** For one that is addressed to this member's URL, and has passed the peer port's handshake. */
    void receive(Summons summons, String signature, boolean isCertified) {
        Machine machine = context.machineState().opened();
        boolean isAuthentic = isCertified
                || settings.autopilot()
                        .secret()
                        .map(secret -> secret.hasSigned(summons.claim(), signature))
                        .orElse(true);
        if (machine == null) {
            return;
        }
        Answer answer = FounderRules.answer(self(machine), summons, isAuthentic);
        if (answer == Answer.REJOIN || answer == Answer.AWAIT_OPERATOR) {
            Optional.ofNullable(host.getAndSet(null))
                    .ifPresent(stop ->
                            stop.accept(new Supersession(summons.history(), answer == Answer.REJOIN, summons.peers())));
        }
    }

    private FounderRules.Summoned self(Machine machine) {
        // Read before the members and the lineage, or those might predate the entries that make it current.
        boolean isCurrent = histories.isReplayed() && machine.appliedIndex() >= histories.replayedIndex();
        Lineage own = machine.lineage();
        boolean isFirstProcess = histories.replayedIndex() == 0;
        long ageMillis = isFirstProcess
                ? context.nowMillis() - startedMillis
                : context.env().clock().wallMillis() - own.timeMillis();
        return new FounderRules.Summoned(
                context.self(),
                own,
                isLoneFounder(machine),
                isCurrent,
                ageMillis,
                histories.dismissed(),
                settings.reconfiguration().alone());
    }
}
