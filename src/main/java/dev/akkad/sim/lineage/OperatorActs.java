package dev.akkad.sim.lineage;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.request.StandbyRequest;
import dev.akkad.machine.request.StandbyState;
import dev.akkad.machine.storage.LineageRecords;
import dev.akkad.machine.storage.MachineStore;
import dev.akkad.member.runtime.supervision.ExitReason;
import dev.akkad.sim.script.Stage;
import dev.akkad.sim.world.SimMember;
import dev.akkad.store.directory.Supersession;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Draws an operator's acts one after the other. Each begins and ends with three voters of the rightful history. */
public final class OperatorActs {
    /** The world's own member takes no part. */
    public static final String SETTINGS = " members=1 tick-millis=100 loss-permille=0|10 reorder-permille=0|100"
            + " disk-micros=500|20000 link-mean-micros=1000|10000 snapshot-entries=10|1000 catch-up-entries=5";

    private static final int ACTS = 4;

    /** Long enough for a summons, an election and a snapshot. */
    private static final int MEETING_SECONDS = 6;

    private enum Act {
        WIPE,
        WIPE_FIRST,
        RESTORE,
        FORCE,
        PROMOTE,
        RETURN_VOLUME,
        FORGET_RECORD
    }

    private final Stage stage;
    private final Sites sites;
    private final SplittableRandom random;

    /** For each host, a volume of a history that the operator has given up. */
    private final Map<Site, Site.Kept> shelf = new LinkedHashMap<>();

    private SortedSet<String> snapshot = new TreeSet<>();
    private long stateIds;

    private OperatorActs(Stage stage, boolean isGrown) {
        this.stage = stage;
        this.sites = new Sites(stage, isGrown);
        this.random = sites.random;
    }

    public static void any(Stage stage) {
        new OperatorActs(stage, isGrown(stage)).play(Act.values());
    }

    public static void ofFirstMember(Stage stage) {
        new OperatorActs(stage, true).play(Act.WIPE_FIRST, Act.WIPE_FIRST, Act.RESTORE, Act.RETURN_VOLUME);
    }

    public static void restores(Stage stage) {
        new OperatorActs(stage, false).play(Act.RESTORE, Act.RESTORE, Act.WIPE, Act.FORGET_RECORD);
    }

    public static void forcings(Stage stage) {
        new OperatorActs(stage, isGrown(stage)).play(Act.FORCE, Act.FORCE, Act.PROMOTE);
    }

    private static boolean isGrown(Stage stage) {
        return stage.world.options().stream("first member").nextBoolean();
    }

    private void play(Act... acts) {
        stage.world.members().forEach(SimMember::crash);
        if (sites.isGrown()) {
            foundEarlier();
        }
        sites.complete();
        for (int i = 0; i < ACTS && stage.world.findings().isEmpty(); i++) {
            Act act = acts[random.nextInt(acts.length)];
            stage.world.tell("note", "operator", act::name);
            stage.world.tally().count("operator: " + act);
            switch (act) {
                case WIPE -> sites.any(sites.except(sites.first())).wipe(sites.rightful);
                case WIPE_FIRST -> wipeFirst();
                case RESTORE -> restore();
                case FORCE -> force();
                case PROMOTE -> promote();
                case RETURN_VOLUME -> returnVolume();
                case FORGET_RECORD -> forgetRecord();
            }
            sites.complete();
        }
    }

    /** A cluster of one that is older than the rightful history, and so need not give way to it. */
    private void foundEarlier() {
        Site first = sites.first();
        first.wipe(new TrueHistory(Set.of(), null));
        first.start();
        sites.write(first);
        sites.pass(2, 3);
        shelf.put(first, first.wipe(sites.rightful));
    }

    private void wipeFirst() {
        Site first = sites.first();
        TrueHistory empty = new TrueHistory(Set.of(), null);
        Site.Kept real = first.wipe(empty);
        if (!sites.isGrown()) {
            return;
        }
        empty.mayBeSuperseded = true;
        sites.write(sites.any(sites.except(first)));
        if (random.nextInt(3) == 0) {
            empty.mayBeSetAside = true;
            boolean isAddressed = real.volume().memberId == first.address();
            first.opening = Duration.ofSeconds(MEETING_SECONDS);
            first.start();
            stage.await(
                    "the member stops or serves",
                    () -> first.serves() || first.supersession().isPresent());
            stage.expect("a lone founder that a leader addresses does not serve", !isAddressed || !first.serves());
            return;
        }
        sites.isolate(first);
        first.start();
        sites.write(first);
        switch (random.nextInt(4)) {
            case 0 -> growApart(real);
            case 1 -> meetLate(real);
            default -> {
                empty.mayBeSetAside = true;
                awaitSummons();
            }
        }
    }

    private void awaitSummons() {
        stage.world.network().mend();
        stage.await(
                "the lone founder stops",
                Duration.ofSeconds(20),
                () -> sites.first().supersession().isPresent());
    }

    /** Whoever adds a member means the new cluster. */
    private void growApart(Site.Kept real) {
        Site first = sites.first();
        first.ask(
                (node, reply) ->
                        node.changeMembers(MemberChange.Kind.ADD_LEARNER, 0, List.of("http://new:2380"), reply),
                outcome -> {});
        stage.await("a learner is added", () -> first.node().members().size() == 2);
        goOnAlone(real);
    }

    private void meetLate(Site.Kept real) {
        Site first = sites.first();
        sites.pass(1, 2);
        sites.all.forEach(Site::crash);
        stage.pass(Duration.ofMinutes(6));
        sites.all.forEach(Site::start);
        awaitSummons();
        sites.pass(15, 20);
        stage.expect("the member waits for an operator", first.supersession().isPresent() && !first.isUp());
        if (random.nextBoolean()) {
            first.history.mayBeSetAside = true;
            first.volume().supersession = first.supersession().map(Supersession::rejoining);
        } else {
            first.dismissed.add(sites.rightful.id);
            first.volume().supersession = Optional.empty();
            goOnAlone(real);
        }
    }

    private void goOnAlone(Site.Kept real) {
        sites.first().history.mayBeSuperseded = false;
        stage.world.network().mend();
        meet();
        sites.check(sites.first());
        sites.first().mount(real);
    }

    private void meet() {
        sites.pass(MEETING_SECONDS, 2 * MEETING_SECONDS);
    }

    /** Host by host, with the cluster's token, while old members run. The snapshot may be that of the last restore. */
    private void restore() {
        snapshot = snapshot.isEmpty() || random.nextBoolean() ? new TreeSet<>(sites.rightful.keys) : snapshot;
        sites.write(sites.any(sites.all));
        sites.rightful.exits.add(ExitReason.REFUSED);
        TrueHistory restored = new TrueHistory(snapshot, null);
        sites.rightful = restored;
        Site first = sites.isGrown() ? sites.first() : sites.any(sites.all);
        List<Site> others = sites.except(first);
        if (random.nextBoolean()) {
            others.get(0).crash();
        } else if (!sites.isGrown()) {
            restored.exits.add(ExitReason.REFUSED); // it is outnumbered
        }
        shelf.put(first, sites.restore(first, restored, snapshot));
        first.start();
        meet();
        if (sites.isGrown()) {
            sites.check(first);
            others.forEach(site -> shelf.put(site, site.wipe(restored)));
            return;
        }
        shelf.put(others.get(0), sites.restore(others.get(0), restored, snapshot));
        meet();
        first.start();
        others.get(0).start();
        sites.write(first);
        sites.pass(0, MEETING_SECONDS);
        shelf.put(others.get(1), sites.restore(others.get(1), restored, snapshot));
    }

    /** The removed members return, perhaps with later writes, and perhaps while the survivor opens its store. */
    private void force() {
        Site survivor = sites.isGrown() ? sites.first() : sites.any(sites.all);
        List<Site> removed = sites.except(survivor);
        TrueHistory old = sites.rightful;
        survivor.crash();
        sites.rightful = new TrueHistory(old.keys, old);
        survivor.history = sites.rightful;
        boolean diverges = random.nextBoolean();
        boolean servesOn = diverges && random.nextBoolean();
        if (diverges) {
            writeInLaterTerm(removed);
        } else {
            old.exits.addAll(List.of(ExitReason.REMOVED, ExitReason.REPLACED));
        }
        if (!servesOn) {
            old.exits.add(ExitReason.REFUSED);
            removed.forEach(Site::crash);
        }
        startForced(survivor);
        sites.write(survivor);
        removed.get(0).start();
        meet();
        stage.expect("a forced history has an id of its own", sites.rightful.id != 0);
        sites.check(survivor);
        if (servesOn) {
            removed.forEach(sites::check);
        } else {
            stage.await(
                    "a removed member without a leader exits",
                    () -> !removed.get(0).isUp());
        }
        removed.forEach(site -> shelf.put(site, site.wipe(sites.rightful)));
        survivor.crash(); // to start without the flag
    }

    private void writeInLaterTerm(List<Site> majority) {
        for (int terms = 0; terms < 3; terms++) {
            majority.forEach(Site::crash);
            majority.forEach(Site::start);
            sites.write(majority.get(0));
        }
        sites.pass(1, 2);
    }

    private void startForced(Site survivor) {
        survivor.forces = true;
        survivor.opening = Duration.ofSeconds(random.nextInt(MEETING_SECONDS));
        survivor.start();
        if (random.nextBoolean()) {
            sites.pass(1, 2);
            survivor.crash();
            survivor.opening = Duration.ofSeconds(random.nextInt(MEETING_SECONDS));
            survivor.start();
        }
    }

    /** While one follower is away. */
    private void promote() {
        Site away = sites.any(sites.all);
        Site member = sites.any(sites.except(away));
        sites.isolate(away);
        long state = ((Response.Standby) sites.call(member, new StandbyRequest.Status()))
                .state()
                .id();
        for (StandbyState.Mode mode :
                List.of(StandbyState.Mode.FENCED, StandbyState.Mode.STANDBY, StandbyState.Mode.SERVING)) {
            sites.call(
                    member,
                    new StandbyRequest.Transition(
                            state, mode, ++stateIds, 0, mode == StandbyState.Mode.SERVING ? 1000 : 0));
            state = stateIds;
        }
        sites.write(member);
        stage.expect(
                "the promotion is recorded",
                member.node().diagnosis().autopilot().lineage().kind() == Lineage.Kind.PROMOTED);
    }

    /** Nothing that it does may disturb the others. */
    private void returnVolume() {
        if (shelf.isEmpty()) {
            return;
        }
        Site site = sites.any(List.copyOf(shelf.keySet()));
        Site.Kept stale = Objects.requireNonNull(shelf.remove(site));
        stale.history().exits.addAll(List.of(ExitReason.REFUSED, ExitReason.REMOVED, ExitReason.REPLACED));
        // A history that is older than the record counts as older than any other.
        stale.history().mayBeSuperseded = !site.volume().disk.lineage().hasTime();
        Site.Kept real = site.mount(stale);
        site.start();
        sites.pass(MEETING_SECONDS, MEETING_SECONDS);
        site.mount(real);
    }

    /** As if the cluster came from a release that stored only the id. */
    private void forgetRecord() {
        for (Site site : sites.all) {
            site.crash();
            site.volume().disk.restore(MachineStore.Bucket.META, LineageRecords.RECORD, Bytes.EMPTY);
        }
    }
}
