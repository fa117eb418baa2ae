package dev.akkad.member.consensus.pair;

import dev.akkad.base.Bytes;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.member.consensus.pair.PairReport.Race;
import dev.akkad.member.consensus.witness.Marker;
import dev.akkad.member.health.verdict.PairStatus.Obstacle;
import dev.akkad.raft.ConfigChange;
import dev.akkad.raft.Input;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Gives two voters a new witness id. The one with the lower member id writes a marker, which both must read. Then they
 * race for the probes, and if each probe has one winner, the leader appends WITNESS.
 */
final class SetUp {
    private static final int RETRY_PAUSE_MAX = 2;

    /** Each attempt may leave a marker behind. */
    private static final int MARKER_PAUSE_MAX = 30;

    private final PairContext context;
    private final Requests markers;
    private final Requests requests;

    private Race race = Race.NONE;
    private Optional<Check> failure = Optional.empty();

    SetUp(PairContext context) {
        this.context = context;
        this.markers = new Requests(context.actor(), MARKER_PAUSE_MAX);
        this.requests = new Requests(context.actor(), RETRY_PAUSE_MAX);
    }

    Race race() {
        return race;
    }

    /** The check, with the reason why the set-up does not succeed. */
    Check explain(Check check) {
        return check.has(Obstacle.NOT_SET_UP) ? failure.orElse(check) : check;
    }

    void advance(Facts facts, Lineage lineage) {
        PairReport peer = facts.lastOfPeer().orElse(null);
        if (peer == null || !facts.view().isOneOfTwoVoters() || !facts.check().has(Obstacle.NOT_SET_UP)) {
            return;
        }
        switch (PairRules.judge(race, peer.race())) {
            case UNDER_WAY -> proceed(facts, lineage, peer.race());
            case CONDITIONS_IGNORED -> {
                race = race.flawed(); // the peer forgets its own finding in a restart
                failure = Optional.of(Check.of(Obstacle.IGNORES_CONDITIONS));
            }
            case ONE_WINNER_EACH -> {
                if (PairRules.mayChangeWitness(facts)) {
                    ConfigChange change = new ConfigChange(ConfigChange.Type.WITNESS, race.id(), Bytes.EMPTY);
                    context.raft().accept(new Input.ChangePair(facts.view().membership(), change));
                }
            }
        }
    }

    private void proceed(Facts facts, Lineage lineage, Race ofPeer) {
        boolean isInitiator = context.self() < facts.view().peer();
        Race proposed = isInitiator ? race : ofPeer;
        if (!proposed.equals(Race.NONE)) {
            if (requests.isDue(facts.now())) {
                readMarker(facts.now(), proposed.id(), ofPeer, isInitiator);
            }
        } else if (!isInitiator) {
            failure = Optional.empty();
        } else if (PairRules.needsSetUp(facts) && markers.isDue(facts.now())) {
            writeMarker(facts, lineage);
        }
    }

    private void writeMarker(Facts facts, Lineage lineage) {
        long id = context.env().newRandomId();
        Marker marker =
                Marker.of(lineage, Math.max(facts.own().committed(), facts.own().changeIndex()));
        markers.backOff();
        markers.send(
                facts.now(),
                context.witness().createMarker(id, marker),
                isCreated -> race = new Race(id, 0, 0),
                this::onError);
    }

    /** The initiator reads it too, and begins again if the witness was emptied meanwhile. */
    private void readMarker(double now, long id, Race ofPeer, boolean isInitiator) {
        Consumer<Optional<Marker>> onRead = marker -> {
            requests.backOff();
            failure = marker.isPresent() || isInitiator ? Optional.empty() : Optional.of(Check.of(Obstacle.NOT_SHARED));
            if (marker.isEmpty()) {
                race = Race.NONE;
            } else if (race.id() != id) {
                race = new Race(id, 0, 0); // both race once the initiator has heard of this
            } else if (ofPeer.id() == id) {
                raceForProbes(now);
            }
        };
        requests.send(now, context.witness().readMarker(id), onRead, this::onError);
    }

    private void raceForProbes(double now) {
        Race before = race;
        IntStream.range(0, Race.PROBES)
                .filter(probe -> !before.isDecided(probe))
                .forEach(probe -> requests.send(
                        now,
                        context.witness().race(before.id(), probe, context.self()),
                        result -> race = race.with(probe, result),
                        this::onError));
    }

    private void onError(String error) {
        failure = Optional.of(Check.failed(error));
    }
}
