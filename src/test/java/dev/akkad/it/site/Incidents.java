package dev.akkad.it.site;

import dev.akkad.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Draws rounds of one or two incidents from a seed. The cluster must heal after each. */
final class Incidents {
    private static final int FAULT_SECONDS_MAX = 15;

    private final Site site;
    private final Operator operator;
    private final Traffic traffic;
    private final Faults faults;
    private final Procedures procedures;
    private final Maintenance maintenance;
    private final Neighbours neighbours;
    private final Fleet fleet;
    private final Random random;

    Incidents(Site site, Operator operator, Traffic traffic, Catalog catalog, Fleet fleet, long seed) {
        this.site = site;
        this.operator = operator;
        this.traffic = traffic;
        faults = new Faults(site, traffic);
        procedures = new Procedures(site, operator, traffic, catalog);
        maintenance = new Maintenance(site, operator, traffic);
        neighbours = new Neighbours(site, traffic);
        this.fleet = fleet;
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    /**
     * Plays each incident once.
     *
     * @param spared members whose processes must go on
     * @param goesOn is asked after each round
     */
    void play(List<Incident> incidents, Set<Service> spared, BooleanSupplier goesOn) {
        List<Incident> deck = new ArrayList<>(incidents);
        Collections.shuffle(deck, random);
        while (!deck.isEmpty()) {
            Incident first = deck.remove(0);
            Optional<Incident> second = deck.stream()
                    .filter(other -> first.mayOverlap(other, site.isPair()))
                    .findFirst()
                    .filter(any -> random.nextInt(3) > 0);
            second.ifPresent(deck::remove);
            playRound(Stream.concat(Stream.of(first), second.stream()).toList(), spared);
            operator.settle();
            traffic.awaitEach("writes", "reads", "watches", "locks");
            site.services().forEach(Service::checkLog);
            if (!goesOn.getAsBoolean()) {
                return;
            }
        }
    }

    /** An incident that ends its victim chooses first, because a pair has only one member that is not spared. */
    private Map<Incident, Service> drawVictims(List<Incident> round, Set<Service> spared) {
        List<Service> members = new ArrayList<>(site.members());
        Collections.shuffle(members, random);
        List<Incident> choosers = new ArrayList<>(round);
        choosers.sort(Comparator.comparing(incident -> !incident.endsItsVictim()));
        Map<Incident, Service> victims = new EnumMap<>(Incident.class);
        for (Incident incident : choosers) {
            Service victim = members.stream()
                    .filter(member -> !incident.endsItsVictim() || !spared.contains(member))
                    .findFirst()
                    .orElseThrow();
            members.remove(victim);
            victims.put(incident, victim);
        }
        return victims;
    }

    private void playRound(List<Incident> round, Set<Service> spared) {
        Map<Incident, Service> victims = drawVictims(round, spared);
        List<Thread> threads = new ArrayList<>();
        for (Incident incident : round) {
            Service victim = victims.get(incident);
            Duration delay = Duration.ofMillis(threads.isEmpty() ? 0 : random.nextInt(8000));
            Duration duration = Duration.ofSeconds(random.nextInt(FAULT_SECONDS_MAX));
            Faults.Draw draw = new Faults.Draw(victim, new Random(random.nextLong()), () -> {
                Eventually.pass(duration);
                if (round.size() == 1) {
                    traffic.awaitAnyWrite();
                }
            });
            threads.add(site.violations().start(incident.name(), () -> {
                Eventually.pass(delay);
                Violations.log("%s of %s, with %s and %s".formatted(incident, round, victim.name(), duration));
                if (round.size() == 1 && incident.isRestart()) {
                    new Bystanders(site).feelNothingOf(() -> {
                        happen(incident, draw, true);
                        operator.settle();
                    });
                } else {
                    happen(incident, draw, round.size() == 1);
                }
            }));
        }
        Eventually.holds(
                round + " ends",
                Violations.LIMIT.multipliedBy(3),
                () -> threads.stream().noneMatch(Thread::isAlive));
        site.violations().check();
    }

    private void happen(Incident incident, Faults.Draw draw, boolean isAlone) {
        switch (incident) {
            case KILL -> faults.kill(draw);
            case PAUSE -> faults.pause(draw);
            case PARTITION -> faults.partition(draw);
            case SLOW_DISK -> faults.slowDisk(draw);
            case LOST_DISK -> faults.loseDisk(draw);
            case OLD_VOLUME -> faults.returnOldVolume(draw);
            case KILLED_BACKUP -> faults.killBackup(draw);
            case SLOW_CATCH_UP -> faults.catchUpSlowly(draw.victim());
            case LOST_WITNESS -> faults.loseWitness(operator);
            case RECONNECT -> traffic.reconnect();
            case BURST -> fleet.burst(draw, isAlone);
            case STALL -> fleet.stall(draw, isAlone);
            case LEAK -> fleet.leak(draw, isAlone);
            case LARGE_VALUES -> neighbours.moveLargeValues(draw, isAlone);
            case FULL_TENANT -> neighbours.fillTenant(draw);
            case LOST_BACKUP -> procedures.loseBackup();
            case NEW_KEYS -> procedures.renewKeys();
            case DELETE_AND_UNDO -> procedures.deleteAndUndo(draw.random().nextBoolean(), isAlone);
            case COMPACTION -> procedures.compact();
            case ROLLING_RESTART -> maintenance.changeQuota(draw.random());
            case REVOCATION -> maintenance.revokeClient(draw.victim());
            case MOVED_BACKUP -> maintenance.moveBackup();
            case REPLACEMENT -> maintenance.replace(draw.victim());
            case NEW_AUTHORITIES -> maintenance.replaceAuthorities();
            case TOTAL_LOSS -> procedures.loseAllAndRecover(faults, draw.victim(), false);
            case FORGOTTEN_BACKUP -> procedures.loseAllAndRecover(faults, draw.victim(), true);
            case MISTAKES -> procedures.makeMistakes();
            case REHEARSAL -> procedures.rehearseRestore();
        }
    }
}
