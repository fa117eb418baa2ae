package dev.akkad.tools.kubernetes;

import dev.akkad.member.membership.recovery.Evidence;
import dev.akkad.member.membership.recovery.RecoveryRules;
import dev.akkad.member.membership.recovery.Sighting;
import dev.akkad.tools.backup.Points;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.storage.Storage;
import dev.akkad.tools.client.Deadline;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.parser.Values;
import dev.akkad.tools.session.Session;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code akkadctl kubernetes recover}: an operator's {@link Bootstrap}. */
public final class Recovery {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Each is five seconds long, so that an election or one silent member does not pass for a lost majority. */
    private static final int LOOKS = 3;

    private final Session session;
    private final Values flags;
    private final Release release;
    private final BackupAccess backup;
    private final ClusterState state;
    private final Volumes volumes;

    private Recovery(Session session) throws Failure, IOException {
        this.session = session;
        this.flags = session.flags();
        this.release = Release.ofThisPod();
        this.backup = new BackupAccess(flags, new PodLog(session.io()));
        this.state = release.read().state();
        this.volumes = release.volumes();
    }

    public static void run(Session session) throws Failure, IOException, InterruptedException {
        if (session.words().isEmpty() && !session.flags().isSet("yes")) {
            new Recovery(session).listChoices();
            return;
        }
        session.requireWords(1, "kubernetes recover expects one argument: a surviving pod, backup or empty");
        new Recovery(session).recover();
    }

    private void listChoices() {
        boolean isServing = volumes.pods().stream()
                .anyMatch(pod -> pod.isReady() && release.peers().isReady(pod.name()));
        session.io()
                .out()
                .print(new Choices(volumes, state, backup.look(), isServing)
                        .text(volumes.directories(state, release.peers()::revision)));
    }

    private void recover() throws Failure, IOException, InterruptedException {
        Bootstrap bootstrap = bootstrap(session.word(0));
        Optional<RecoveryRules.Refuse> refusal = bootstrap.refusal(look());
        if (refusal.isPresent()) {
            throw Failure.error("this would replace a cluster that may still live. "
                            + refusal.get().seen())
                    .withHint("akkadctl: nothing was changed; a member stays ready for half a minute after it has lost"
                            + " the majority. To replace the cluster's data all the same, add --replace");
        }
        Map<String, List<DataDirectory>> directories = volumes.directories(state, release.peers()::revision);
        String plan =
                bootstrap.describe() + ". All members stop first; the others then keep their data aside, and join it."
                        + switch (bootstrap.source()) {
                            case EMPTY -> "";
                            case BACKUP -> checkBackup(bootstrap, directories);
                            case SURVIVOR -> checkSurvivor(bootstrap, directories);
                        };
        if (!flags.isSet("yes")) {
            session.println(plan + "\nNothing was changed; to do it, add --yes");
            return;
        }
        release.update(current -> {
            if (current.incarnation() != state.incarnation()) {
                throw Failure.error("the cluster was recovered just now; nothing was changed");
            }
            current.request(
                    bootstrap,
                    directories.values().stream().flatMap(List::stream).toList());
        });
        session.println(plan);
        session.flush();
        await(bootstrap);
    }

    /**
     * The founder may be able to read what this pod cannot, as by a cloud role. A serving cluster is not stopped on
     * that hope.
     */
    private String checkBackup(Bootstrap bootstrap, Map<String, List<DataDirectory>> directories)
            throws Failure, IOException {
        String problem = backup.isConfigured() ? backup.look().problem() : "none is configured";
        if (!problem.isEmpty() && bootstrap.replaces()) {
            throw Failure.error("the backup cannot be read here: " + problem);
        } else if (!problem.isEmpty()) {
            return "\nThe backup cannot be read here: " + problem;
        }
        try (Storage storage = backup.open()) {
            BackupChoice choice = BackupChoice.of(new Repository(storage), bootstrap, state);
            return "\nThat is revision %d of generation %d.".formatted(choice.revision(), choice.generation())
                    + beyond(choice.revision(), directories, "");
        }
    }

    private String checkSurvivor(Bootstrap bootstrap, Map<String, List<DataDirectory>> directories) throws Failure {
        if (!directories.containsKey(bootstrap.founder()) && !bootstrap.replaces()) {
            return "\nThat pod does not exist now, so its data cannot be compared with the backup.";
        }
        DataDirectory data = directories.getOrDefault(bootstrap.founder(), List.of()).stream()
                .filter(each -> each.name().equals(bootstrap.directory()))
                .findAny()
                .orElseThrow(() -> Failure.error(bootstrap.founder() + " has no " + bootstrap.directory()));
        if (bootstrap.replaces() && !data.isRead()) {
            throw Failure.error("those data of " + bootstrap.founder() + " could not be read");
        }
        BackupView view = backup.look();
        Optional<Points.End> newer = view.newerThan(data);
        if (newer.isPresent() && !bootstrap.discardsNewer()) {
            throw Failure.error("%s has %s, but the backup has %s"
                            .formatted(bootstrap.founder(), data.describe(), BackupView.describe(newer.get())))
                    .withHint("akkadctl: recover from the backup, or add --discard-newer");
        }
        return "\nIt has " + data.describe() + "."
                + (view.isReadable() ? "" : "\nThe backup cannot be read here, and may have more: " + view.problem())
                + beyond(data.position().revision() + data.unstored(), directories, bootstrap.founder());
    }

    private static String beyond(long revision, Map<String, List<DataDirectory>> directories, String survivor) {
        StringBuilder text = new StringBuilder();
        directories.forEach((pod, held) -> held.stream()
                .filter(data -> !pod.equals(survivor)
                        && data.isInPlace()
                        && (!data.isRead() || data.position().revision() > revision))
                .forEach(
                        data -> text.append("\nThis decides against " + pod + ", which has " + data.describe() + ".")));
        return text.toString();
    }

    private Bootstrap bootstrap(String word) throws Failure {
        List<String> voters = volumes.scale().voterPods();
        if (voters.isEmpty()) {
            throw Failure.error("the cluster is scaled to zero");
        }
        Bootstrap.Source source = switch (word) {
            case "backup" -> Bootstrap.Source.BACKUP;
            case "empty" -> Bootstrap.Source.EMPTY;
            default -> Bootstrap.Source.SURVIVOR;
        };
        if (source != Bootstrap.Source.BACKUP && (flags.isGiven("generation") || flags.isGiven("rev"))) {
            throw Failure.arguments("--generation and --rev are for a recovery from the backup");
        } else if (source != Bootstrap.Source.SURVIVOR && flags.isGiven("directory")) {
            throw Failure.arguments("--directory is for a recovery from a pod");
        } else if (source == Bootstrap.Source.SURVIVOR && !voters.contains(word)) {
            throw Failure.arguments(word + " is neither backup, empty nor one of " + String.join(", ", voters));
        }
        // A pod whose node is gone would never begin. It may still seem to run, but will hardly have just reported.
        String first = volumes.pods().stream()
                .filter(pod -> voters.contains(pod.name()) && !pod.isDeleted())
                .filter(pod -> pod.isPreparing() || pod.isRunning())
                .min(Comparator.comparing((Pod pod) -> !volumes.isEmpty(pod)).thenComparing(Pod::name))
                .map(Pod::name)
                .orElse(voters.get(0));
        return new Bootstrap(
                state.nextIncarnation(Instant.now()),
                source == Bootstrap.Source.SURVIVOR ? word : first,
                source,
                false,
                flags.number("generation"),
                flags.number("rev"),
                flags.text("directory"),
                flags.isSet("replace"),
                flags.isSet("discard-newer"));
    }

    /** While an order is pending, the controller has stopped the members or is about to. */
    private Evidence look() throws Failure, IOException, InterruptedException {
        boolean mayServe =
                state.bootstrap().isEmpty() && volumes.pods().stream().anyMatch(Pod::isRunning);
        List<Sighting> members =
                mayServe ? sight(new Members(session.newClient(session.client().copy()))) : List.of();
        return Evidence.of(members, members.isEmpty() && backup.advances());
    }

    /** The pods' readiness counts too, in case that this pod cannot reach them. */
    private List<Sighting> sight(Members members) throws IOException, InterruptedException {
        for (int i = 0; i < LOOKS; i++) {
            List<Sighting> answer = members.look().sightings();
            if (!answer.isEmpty()) {
                return answer;
            }
        }
        return release.volumes().pods().stream()
                .filter(Pod::isAvailable)
                .map(pod -> Sighting.serving(pod.name()))
                .toList();
    }

    private void await(Bootstrap bootstrap) throws Failure, IOException, InterruptedException {
        PodLog log = new PodLog(session.io());
        Deadline deadline = Deadline.after(session.flags().duration("timeout"));
        while (!deadline.isOver()) {
            Deadline.after(PAUSE).await();
            ClusterState current = release.read().state();
            if (current.incarnation() == bootstrap.incarnation()
                    && !current.members().isEmpty()) {
                session.println("The cluster serves again: " + current.status());
                return;
            } else if (!current.problem().isEmpty()) {
                throw Failure.error(bootstrap.describe() + ", but " + current.problem())
                        .withHint("akkadctl: the members wait until that is mended,"
                                + " or you recover otherwise or withdraw");
            } else if (current.incarnation() != bootstrap.incarnation()
                    && current.bootstrap().filter(bootstrap::equals).isEmpty()) {
                throw Failure.error("this order was withdrawn or replaced, or the majority has returned");
            }
            log.say(current.status());
        }
        throw Failure.error("the controller has not seen the cluster serve yet; the recovery goes on");
    }
}
