package dev.akkad.sim.lineage;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.membership.join.Pilot;
import dev.akkad.member.membership.recovery.Notes;
import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.member.runtime.settings.JoinSecret;
import dev.akkad.member.runtime.settings.MemberIds;
import dev.akkad.sim.check.Prose;
import dev.akkad.sim.loop.Loop;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.workload.Question;
import dev.akkad.sim.world.RestoredDisks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/** Three hosts, and the routine work of their operator. Each step runs the loop until it is done. */
final class Sites {
    private static final long FIRST_ID = 11;
    private static final long TOKEN = 0x70;
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final int RETRIES_MAX = 300;

    final Stage stage;
    final SplittableRandom random;
    final List<Site> all = new ArrayList<>();
    final List<MemberRecord> founders;

    /** The history that the operator wants. */
    TrueHistory rightful = new TrueHistory(Set.of(), null);

    private final Map<Long, TrueHistory> byId = new HashMap<>();
    private final boolean hasAutopilot;
    private int writes;

    /** @param isGrown whether the first member's flags name only itself, as under kubeadm */
    Sites(Stage stage, boolean isGrown) {
        this.stage = stage;
        this.random = stage.world.options().stream("sites");
        this.hasAutopilot = random.nextBoolean();
        List<MemberRecord> members = LongStream.range(FIRST_ID, FIRST_ID + 3)
                .mapToObj(id -> new MemberRecord(id, "m" + id, List.of("http://m" + id + ":2380"), List.of(), false))
                .toList();
        this.founders = isGrown ? members.subList(0, 1) : members;
        long clusterId =
                MemberIds.cluster(founders.stream().map(MemberRecord::id).toList());
        for (MemberRecord member : members) {
            Map<String, List<String>> named = new TreeMap<>();
            (founders.contains(member) ? founders : members).forEach(each -> named.put(each.name(), each.peerUrls()));
            AutopilotSettings settings = new AutopilotSettings(
                    hasAutopilot,
                    TOKEN,
                    named,
                    Duration.ZERO,
                    0,
                    member.peerUrls(),
                    AutopilotSettings.GRACE,
                    Optional.of(new JoinSecret("the secret of all members")),
                    false);
            all.add(new Site(
                    this,
                    member.id(),
                    new Pilot.Flags(member.name(), clusterId, !founders.contains(member), false, settings)));
        }
    }

    boolean isGrown() {
        return founders.size() == 1;
    }

    Site first() {
        return all.get(0);
    }

    Site any(List<Site> among) {
        return among.get(random.nextInt(among.size()));
    }

    List<Site> except(Site one) {
        return all.stream().filter(site -> site != one).toList();
    }

    /** A history has one id, and shares it with no other. So no member has taken another's log or snapshot. */
    void checkStoredId(Site site, long id) {
        TrueHistory own = site.history;
        if (id != 0 && (own.id != 0 || own.forcedFrom == null || own.forcedFrom.id != id)) {
            own.id = own.id == 0 ? id : own.id;
            if (own.id != id || byId.computeIfAbsent(id, unused -> own) != own) {
                site.unsafe("has stored the id %x, which is not that of its own history".formatted(id));
            }
        }
    }

    void pass(int secondsMin, int secondsMax) {
        stage.pass(Duration.ofMillis(random.nextLong(secondsMin * 1000L, secondsMax * 1000L + 1)));
    }

    void isolate(Site site) {
        for (Site other : except(site)) {
            stage.world.network().cut(site.address(), other.address());
            stage.world.network().cut(other.address(), site.address());
        }
    }

    private void repeat(String goal, BooleanSupplier isReached, Runnable step) {
        Loop loop = stage.world.loop();
        for (int left = RETRIES_MAX;
                left > 0 && !isReached.getAsBoolean() && stage.world.findings().isEmpty();
                left--) {
            step.run();
            loop.run(loop.nowNanos() + RETRY.toNanos(), isReached);
        }
        stage.await(goal, Duration.ZERO, isReached);
    }

    /** For a request that can be repeated. */
    Response call(Site site, Request request) {
        List<Response> responses = new ArrayList<>();
        repeat(
                site.flags().name() + " answers",
                () -> !responses.isEmpty(),
                () -> site.ask(new Question.Submit(request), outcome -> {
                    if (outcome instanceof Outcome.Done done) {
                        responses.add(done.response());
                    }
                }));
        return responses.get(0);
    }

    void write(Site site) {
        String key = "k" + ++writes;
        call(site, Stage.put(key, 1, 0));
        site.history.keys.add(key);
    }

    /** It must serve all that its history has acknowledged, and nothing else. */
    void check(Site site) {
        Request list = new Request.Range(
                new KeyRange(Bytes.utf8("k"), Bytes.utf8("l")), 0, false, Request.RangeOptions.DEFAULT);
        List<String> keys = ((Response.Range) call(site, list))
                .kvs().stream().map(kv -> kv.key().utf8()).toList();
        stage.expect(
                site.flags().name() + " has exactly the acknowledged keys",
                keys.equals(List.copyOf(site.history.keys)),
                "it " + Prose.difference(site.history.keys, keys));
    }

    /** Until all three are voters of the rightful history, with the same keys. */
    void complete() {
        stage.world.network().mend();
        all.forEach(Site::start);
        repeat(
                "all are voters",
                () -> all.stream().allMatch(this::isComplete),
                () -> all.stream()
                        .filter(site -> !hasAutopilot && site.history == rightful && site.leads())
                        .forEach(this::addByHand));
        write(any(all));
        all.forEach(this::check);
        stage.await(
                "all have stored the id",
                () -> rightful.id != 0
                        && all.stream()
                                .allMatch(site -> site.volume().disk.lineage().id() == rightful.id));
        all.forEach(site -> site.volume().hasFilesAside = false);
        rightful.exits.clear();
        pass(2, 3);
    }

    private boolean isComplete(Site site) {
        return site.history == rightful
                && site.serves()
                && site.node().members().stream()
                                .filter(member -> !member.learner()
                                        && all.stream().anyMatch(each -> each.volume().memberId == member.id()))
                                .count()
                        == all.size();
    }

    /** Without autopilot. A lone founder gets no help. */
    private void addByHand(Site leader) {
        for (Site site : isGrown() ? except(first()) : all) {
            MemberRecord listed = leader.node().members().stream()
                    .filter(member -> member.peerUrls().equals(site.peerUrls()))
                    .findFirst()
                    .orElse(null);
            if (listed == null) {
                change(leader, MemberChange.Kind.ADD_LEARNER, 0, site.peerUrls());
            } else if (listed.id() != site.volume().memberId && !listed.learner() && site.hasNote()) {
                change(leader, MemberChange.Kind.REMOVE, listed.id(), List.of());
            } else if (listed.learner() && site.serves()) {
                change(leader, MemberChange.Kind.PROMOTE, listed.id(), List.of());
            }
        }
    }

    private static void change(Site leader, MemberChange.Kind kind, long id, List<String> urls) {
        leader.ask((node, reply) -> node.changeMembers(kind, id, urls, reply), outcome -> {});
    }

    /** Gives it what {@code snapshot restore} makes of a snapshot with these keys, with the founders' flags. */
    Site.Kept restore(Site site, TrueHistory restored, SortedSet<String> keys) {
        Site.Kept before = site.wipe(restored);
        site.volume().memberId = site.address();
        RestoredDisks.fill(
                site.volume().disk,
                founders,
                keys.stream().map(key -> (Request.Op) Stage.put(key, 1, 0)).toList(),
                Lineage.UNKNOWN,
                Notes.NONE);
        return before;
    }
}
