package dev.akkad.member.autopilot;

import dev.akkad.lineage.Lineage;
import dev.akkad.lineage.Position;
import dev.akkad.machine.Machine;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.join.JoinRequest;
import dev.akkad.member.join.JoinTransport;
import dev.akkad.member.join.Summons;
import dev.akkad.member.settings.MemberIds;
import dev.akkad.member.settings.MemberSettings;
import dev.akkad.member.state.PeerHistories;
import dev.akkad.store.directory.Supersession;
import java.time.Duration;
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

/**
 * Sends and judges each {@link Summons}. The flags of a cluster's first member may name only itself, so without its
 * data it founds that cluster again, and asks nobody. Thread-safe.
 */
public final class Summonses {
    /** What a lone founder has taken by then is set aside without asking an operator. */
    private static final long YOUNG_MILLIS = Duration.ofMinutes(5).toMillis();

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

    /** Whether it was founded empty, and has never had another member. */
    public static boolean isLoneFounder(Machine machine) {
        return machine.lineage().kind() == Lineage.Kind.FOUNDED
                && machine.members().size() == 1
                && machine.removedMembers().isEmpty();
    }

    /** The member, present or removed, from whose id alone the cluster id derives; 0 = there were several founders. */
    long founder(Machine machine) {
        return Stream.concat(machine.members().stream().map(MemberRecord::id), machine.removedMembers().stream())
                .filter(id -> MemberIds.cluster(List.of(id)) == settings.clusterId())
                .findFirst()
                .orElse(0L);
    }

    /** Call once a second. */
    public void send() {
        Machine machine = context.machine();
        if (machine == null || !context.raftState().leads() || histories.own() == 0) {
            return;
        }
        for (MemberRecord member : machine.members()) {
            OptionalLong announced = histories.of(member.id());
            if (member.id() != context.self() && announced.orElse(0) != histories.own()) {
                long founder = founder(machine);
                // The links do not reach a removed founder at its successor's URL, so the successor seems silent.
                if (announced.isPresent()
                        ? founder == member.id()
                        : machine.removedMembers().contains(founder)) {
                    summon(founder, member, machine);
                }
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
        if (machine == null
                || !isAuthentic
                || !isLoneFounder(machine)
                || summons.memberId() != context.self()
                || histories.isDismissed(summons.history())) {
            return;
        }
        // The journal may hold its id, or other members.
        boolean isCurrent = histories.isReplayed() && machine.appliedIndex() >= histories.replayedIndex();
        Lineage own = machine.lineage();
        long age = histories.replayedIndex() == 0
                ? context.nowMillis() - startedMillis
                : context.env().clock().wallMillis() - own.timeMillis();
        boolean isOther = Position.of(own).isOfOtherHistoryThan(Position.of(Lineage.of(summons.history(), 0)));
        Consumer<Supersession> stop =
                isCurrent && isOther && summons.isOlderThan(own.timeMillis(), age) ? host.getAndSet(null) : null;
        if (stop != null) {
            boolean rejoins = age >= 0
                    && age < YOUNG_MILLIS
                    && !settings.reconfiguration().alone();
            stop.accept(new Supersession(summons.history(), rejoins, summons.peers()));
        }
    }
}
