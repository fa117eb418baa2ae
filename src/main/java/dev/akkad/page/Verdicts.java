package dev.akkad.page;

import dev.akkad.machine.Request;
import dev.akkad.machine.Response;
import dev.akkad.machine.StandbyState;
import dev.akkad.member.codec.MemberReport;
import dev.akkad.page.Situation.Sighting;
import dev.akkad.page.Verdict.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Judges a situation: the first rule that holds, in the order of {@link Kind}. */
final class Verdicts {
    private static final long STUCK_MILLIS = 3000;
    private static final long FAR_BEHIND_ENTRIES = 1000;
    private static final int RESTLESS_ELECTIONS = 3;
    private static final long SLOW_SYNC_MICROS = 100_000;
    private static final double NEAR_QUOTA = 0.8;
    private static final long SLOW_WATCHER_MILLIS = 5000;
    /** Pings go once a second, so members that fell silent together were last heard up to that far apart. */
    private static final long TOGETHER_MILLIS = 1200;

    private static final String STALE_READS = "Reads that accept old data (--consistency=s) still work here.";
    private static final String MAKE_ROOM =
            "Delete keys that you do not need, then run akkadctl compaction and akkadctl defrag";

    private final Situation seen;
    private final String self;

    private Verdicts(Situation seen) {
        this.seen = seen;
        this.self = seen.self().name();
    }

    static Verdict of(Situation situation) {
        Verdicts rules = new Verdicts(situation);
        return rules.corrupt()
                .or(rules::noMajority)
                .or(rules::noLeader)
                .or(rules::cuttingOver)
                .or(rules::noSpace)
                .or(rules::stuck)
                .or(rules::behind)
                .or(rules::restless)
                .or(rules::slowDisk)
                .or(rules::memberGone)
                .or(rules::nearQuota)
                .or(rules::slowWatcher)
                .or(rules::standby)
                .orElseGet(rules::healthy);
    }

    private static Optional<Verdict> verdict(
            Kind kind, String headline, long since, List<String> because, String... advice) {
        return Optional.of(new Verdict(kind, headline, since, because, List.of(advice)));
    }

    private List<Long> alarmed(Request.AlarmType type) {
        return seen.alarms().stream()
                .filter(alarm -> alarm.type() == type)
                .map(Response.AlarmMember::memberId)
                .toList();
    }

    private String names(List<Long> ids) {
        return Words.list(ids.stream().map(seen::name).toList());
    }

    private static String namesOf(List<Sighting> members) {
        return Words.list(members.stream().map(Sighting::name).toList());
    }

    private Optional<Verdict> corrupt() {
        List<Long> alarmed = alarmed(Request.AlarmType.CORRUPT);
        if (alarmed.isEmpty()) {
            return Optional.empty();
        }
        boolean isKnown = !alarmed.contains(0L);
        return verdict(
                Kind.CORRUPT,
                (isKnown
                                ? "The data of " + names(alarmed) + " differ from the others'"
                                : "No majority of the members has the same data")
                        + ", so all writes are refused.",
                0,
                List.of("The members compared hashes of their data and raised the CORRUPT alarm."),
                isKnown
                        ? "Stop " + names(alarmed) + ", keep the directory for analysis, and replace the member."
                        : "The leader's log has all hashes. Decide which member is right, and replace the others.",
                "Then run akkadctl alarm disarm.");
    }

    private Optional<Verdict> noMajority() {
        // A leader that is heard has a majority of its own, or soon steps down.
        List<Sighting> silent = seen.silentVoters();
        if (hearsLeader() || silent.isEmpty() || seen.votersHeard() >= seen.quorum()) {
            return Optional.empty();
        }
        List<Sighting> heard = seen.peers().stream().filter(Sighting::isHeard).toList();
        List<Long> times = silent.stream().map(Sighting::heardAt).sorted().toList();
        boolean isTogether =
                silent.size() > 1 && times.get(0) > 0 && times.get(times.size() - 1) - times.get(0) <= TOGETHER_MILLIS;
        return verdict(
                Kind.NO_MAJORITY,
                "%s hears %s. A write needs %d of the %d voting members."
                        .formatted(
                                self,
                                heard.isEmpty() ? "nobody" : "only " + namesOf(heard),
                                seen.quorum(),
                                seen.voters()),
                times.get(times.size() - 1),
                silent.stream().map(this::lastHeard).toList(),
                brokenLinks(silent)
                        .orElse(
                                isTogether
                                        ? namesOf(silent) + " fell silent at the same moment: look at the network of "
                                                + self + " first, then at whether they run."
                                        : "Start " + namesOf(silent)
                                                + ", or fix the network in between. Writes resume by themselves."),
                STALE_READS);
    }

    private boolean hearsLeader() {
        return seen.peers().stream().anyMatch(peer -> peer.id() == seen.own().leader() && peer.isHeard());
    }

    private String lastHeard(Sighting peer) {
        List<Sighting> others = seen.reaching(peer);
        String own = peer.heardAt() == 0
                ? peer.name() + " has not answered since " + self + " started."
                : peer.name() + " last answered " + Words.span(seen.now() - peer.heardAt()) + " ago.";
        return others.isEmpty() ? own : own + " It still answers " + namesOf(others) + ".";
    }

    /** Advice if all of {@code silent} are known to run. */
    private Optional<String> brokenLinks(List<Sighting> silent) {
        return silent.stream().anyMatch(peer -> seen.reaching(peer).isEmpty())
                ? Optional.empty()
                : Optional.of(
                        "Other members reach " + namesOf(silent) + ": fix the network from " + self + " to there.");
    }

    private Optional<Verdict> noLeader() {
        if (seen.leaderlessSince() == 0 || seen.now() - seen.leaderlessSince() <= seen.electionMillis()) {
            return Optional.empty();
        }
        List<String> because = new ArrayList<>();
        because.add("%s hears %d of the %d voting members, which is enough for an election."
                .formatted(self, seen.votersHeard(), seen.voters()));
        seen.silentVoters().forEach(peer -> because.add(lastHeard(peer)));
        Optional<Long> elsewhere = seen.peers().stream()
                .flatMap(peer -> peer.current().stream())
                .map(MemberReport::leader)
                .filter(leader -> leader != 0 && leader != seen.self().id())
                .findFirst();
        elsewhere.ifPresent(leader -> because.add("Others follow " + seen.name(leader) + "."));
        stalls(because);
        return verdict(
                Kind.NO_LEADER,
                self + " knows no leader, and every write goes through the leader.",
                seen.leaderlessSince(),
                because,
                elsewhere
                        .map(leader -> "Look at the network between " + self + " and " + seen.name(leader)
                                + ". Clients can use the others.")
                        .orElse("Elections fail when disks, processors or the network are"
                                + " slower than the election time-out of "
                                + Words.span(seen.electionMillis()) + "."),
                STALE_READS);
    }

    private void stalls(List<String> because) {
        seen.all()
                .forEach(member -> member.current()
                        .map(MemberReport::stalls)
                        .filter(stalls -> !stalls.isEmpty())
                        .ifPresent(stalls -> because.add(member.name() + " in the last minute: " + stalls + ".")));
    }

    private Optional<Verdict> noSpace() {
        List<Long> alarmed = alarmed(Request.AlarmType.NOSPACE);
        if (alarmed.isEmpty() && !seen.own().diskFull()) {
            return Optional.empty();
        }
        List<Sighting> full = seen.all()
                .filter(member -> member.current().map(MemberReport::diskFull).orElse(false))
                .toList();
        List<String> because = new ArrayList<>();
        if (!alarmed.isEmpty()) {
            because.add(names(alarmed) + " raised the NOSPACE alarm.");
        }
        seen.all()
                .filter(member -> alarmed.contains(member.id()) || full.contains(member))
                .forEach(member -> member.current().ifPresent(report -> because.add(usage(member.name(), report))));
        return verdict(
                Kind.NO_SPACE,
                (full.isEmpty()
                                ? "The data have reached their quota"
                                : "The disk of " + namesOf(full) + " is nearly full")
                        + (alarmed.isEmpty() && seen.own().replica()
                                ? ". This replica has stopped following."
                                : ". Puts are refused; reads and deletes work."),
                0,
                because,
                full.isEmpty() ? MAKE_ROOM + "." : "Free space on that disk, or stop that member.",
                "Without --autopilot, the alarm stays until you run akkadctl alarm disarm.");
    }

    private static String usage(String name, MemberReport report) {
        return name + " stores " + Words.bytes(report.sizeBytes()) + " with old revisions"
                + (report.quotaBytes() > 0 ? "; the quota is " + Words.bytes(report.quotaBytes()) + "." : ".");
    }

    private Optional<Verdict> stuck() {
        return seen.all()
                .filter(member -> member.id() == seen.self().id()
                        || member.id() == seen.own().leader())
                .filter(member -> member.isFresh()
                        && member.stuckSince() != 0
                        && seen.now() - member.stuckSince() >= STUCK_MILLIS)
                .findFirst()
                .flatMap(this::stuck);
    }

    private Optional<Verdict> stuck(Sighting member) {
        MemberReport report = member.current().orElseThrow();
        String name = member.name();
        if (report.durable() < report.lastIndex()) {
            return verdict(
                    Kind.STUCK,
                    "The disk of " + name + " does not finish a write.",
                    member.stuckSince(),
                    List.of("Its log ends at entry %d, and only up to %d is on disk."
                            .formatted(report.lastIndex(), report.durable())),
                    "Look at the disk of " + name + ". Clients can use the other members meanwhile.");
        }
        if (report.applied() < report.committed()) {
            return verdict(
                    Kind.STUCK,
                    name + " does not apply the writes that were agreed.",
                    member.stuckSince(),
                    List.of("Entry %d is committed, and it has applied up to %d."
                            .formatted(report.committed(), report.applied())),
                    "Look at the log of " + name + " for a large request or a slow disk. Restarting it is safe.");
        }
        if (report.committed() >= report.lastIndex()) {
            return verdict(
                    Kind.STUCK,
                    name + " gets none of the writes that the others agree on.",
                    member.stuckSince(),
                    List.of("Its log ends at entry " + report.lastIndex() + ", and the others have committed more."),
                    "Unless its log says that it receives a snapshot, restart it. Clients can use the others.");
        }
        return verdict(
                Kind.STUCK,
                "Too few members confirm the leader's writes.",
                member.stuckSince(),
                List.of("%s has written up to entry %d, and only up to %d is committed."
                        .formatted(name, report.lastIndex(), report.committed())),
                "Look at the disks of the other members, and at the network to them.");
    }

    private Optional<Verdict> behind() {
        return seen.self().behind() < FAR_BEHIND_ENTRIES
                ? Optional.empty()
                : verdict(
                        Kind.BEHIND,
                        self + " is " + Words.count(seen.self().behind(), "entry", "entries")
                                + " behind; its clients wait while it catches up.",
                        0,
                        List.of("It has applied up to entry " + seen.own().applied() + "."),
                        "After a start this passes. If the number grows, look at its disk and processors.");
    }

    private Optional<Verdict> restless() {
        List<Situation.Election> elections = seen.elections();
        if (elections.size() < RESTLESS_ELECTIONS) {
            return Optional.empty();
        }
        List<String> because = new ArrayList<>();
        for (Situation.Election election : elections.subList(elections.size() - RESTLESS_ELECTIONS, elections.size())) {
            because.add("%s took over %s ago; %s."
                    .formatted(
                            seen.name(election.leader()),
                            Words.span(seen.now() - election.at()),
                            election.cause().isEmpty()
                                    ? "nothing held " + self + " up"
                                    : "on " + self + ": " + election.cause()));
        }
        return verdict(
                Kind.RESTLESS,
                "The leader changed " + elections.size() + " times in ten minutes; writes pause each time.",
                elections.get(0).at(),
                because,
                "Unless somebody restarts members, look for slow disks, long pauses or a lossy network.");
    }

    private Optional<Verdict> slowDisk() {
        List<Sighting> slow = seen.all()
                .filter(member -> syncMicros(member) > SLOW_SYNC_MICROS)
                .toList();
        return slow.isEmpty()
                ? Optional.empty()
                : verdict(
                        Kind.SLOW_DISK,
                        "The disk of " + namesOf(slow) + " is slow, and every write waits for a majority's disks.",
                        0,
                        slow.stream()
                                .map(member -> "%s took up to %d ms for a write in the last minute; 10 ms is normal."
                                        .formatted(member.name(), syncMicros(member) / 1000))
                                .toList(),
                        "Give it a disk of its own, or find what else writes there.");
    }

    private static long syncMicros(Sighting member) {
        return member.current().map(MemberReport::syncMicros).orElse(0L);
    }

    private Optional<Verdict> memberGone() {
        List<Sighting> silent = seen.silentVoters();
        if (silent.isEmpty()) {
            return Optional.empty();
        }
        return verdict(
                Kind.MEMBER_GONE,
                namesOf(silent) + (silent.size() == 1 ? " does" : " do") + " not answer. " + outlook(),
                silent.stream().mapToLong(Sighting::heardAt).min().orElse(0),
                silent.stream().map(this::lastHeard).toList(),
                brokenLinks(silent)
                        .orElse("Start " + namesOf(silent) + ", or fix the network in between."
                                + " A member that has lost its disk must be replaced."));
    }

    private String outlook() {
        long spare = seen.votersHeard() - seen.quorum();
        if (!hearsLeader() && seen.own().leader() != seen.self().id()) {
            return "Writes wait for the election of a leader.";
        }
        if (spare < 0) {
            return "Writes work as long as the leader hears a majority, which " + self + " does not.";
        }
        return "Writes work, "
                + (spare > 0 ? "and " + spare + " more may fail." : "but one more failure would stop them.");
    }

    private Optional<Verdict> nearQuota() {
        MemberReport own = seen.own();
        return own.quotaBytes() == 0 || own.sizeBytes() < NEAR_QUOTA * own.quotaBytes()
                ? Optional.empty()
                : verdict(
                        Kind.NEAR_QUOTA,
                        "Puts will be refused when the data reach their quota.",
                        0,
                        List.of(usage(self, own)),
                        MAKE_ROOM + ".");
    }

    private Optional<Verdict> slowWatcher() {
        return seen.slowWatchersSince() == 0 || seen.now() - seen.slowWatchersSince() < SLOW_WATCHER_MILLIS
                ? Optional.empty()
                : verdict(
                        Kind.SLOW_WATCHER,
                        "A client of " + self + " reads changes more slowly than they happen.",
                        seen.slowWatchersSince(),
                        List.of(Words.count(seen.own().slowWatchers(), "watcher is", "watchers are")
                                + " behind. Other clients do not wait for that."),
                        "The screen Watches names the client.");
    }

    private Optional<Verdict> cuttingOver() {
        if (seen.mode() != StandbyState.Mode.HELD && seen.mode() != StandbyState.Mode.FENCED) {
            return Optional.empty();
        }
        return verdict(
                Kind.CUTTING_OVER,
                "A cut-over has begun, and clients wait for its end.",
                0,
                List.of(),
                "If its command has exited, run that again, or with --abort in place of --cut-over.");
    }

    private Optional<Verdict> standby() {
        if (seen.mode() != StandbyState.Mode.STANDBY) {
            return Optional.empty();
        }
        return verdict(
                Kind.STANDBY,
                "This cluster is a copy of another. It serves serializable reads and watches.",
                0,
                List.of(healthy().headline(), "Only akkadctl follow knows how current the copy is."));
    }

    private Verdict healthy() {
        long spare = seen.voters() - seen.quorum();
        long leader = seen.own().leader();
        return new Verdict(
                Kind.HEALTHY,
                "%d of %d voting members; %s may fail."
                        .formatted(seen.votersHeard(), seen.voters(), spare <= 0 ? "none" : Long.toString(spare)),
                0,
                List.of(leader == 0 ? "A leader is being elected." : seen.name(leader) + " leads."),
                List.of());
    }
}
