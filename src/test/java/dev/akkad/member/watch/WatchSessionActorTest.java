package dev.akkad.member.watch;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.typesafe.config.ConfigFactory;
import dev.akkad.it.cluster.Deaths;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.member.client.WatchListener;
import dev.akkad.member.health.meter.ActorMeters;
import dev.akkad.member.health.meter.WatchMeters;
import dev.akkad.member.runtime.supervision.ActorKiller;
import dev.akkad.member.runtime.supervision.ActorKind;
import dev.akkad.member.runtime.supervision.Supervision;
import dev.akkad.member.runtime.supervision.Supervisor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class WatchSessionActorTest {
    private static final long WAIT_SECONDS = 30;

    private final ActorTestKit kit =
            ActorTestKit.create(ManualTime.config().withFallback(ConfigFactory.parseString("akka.loglevel = OFF")));
    private final ManualTime time = ManualTime.get(kit.system());
    private final Deaths deaths = new Deaths();

    /** Every failure falls in a new hour, so no restart waits for the frozen clock. */
    private final AtomicLong hours = new AtomicLong();

    private volatile int hoursPerReading = 1;
    private final ActorKiller killer = deaths.of(0);
    private final WatchMeters meters = new WatchMeters();
    private volatile DoubleSupplier jitter = () -> 0.5;
    private final ActorRef<HubOwner.Command> owner = kit.spawn(HubOwner.create());
    private final WatchCommandQueue sessions = new WatchCommandQueue();
    private final ActorRef<Void> guardian = serve();

    /** Spawns the sessions' parent below a guardian, as a member does, and returns the guardian. */
    private ActorRef<Void> serve() {
        Supervision supervision = new Supervision(
                killer, new ActorMeters(), () -> hours.addAndGet(hoursPerReading) * 3_600_000, (ending, reason) -> {});
        CompletableFuture<Void> spawned = new CompletableFuture<>();
        ActorRef<Void> guardian = kit.spawn(supervision.root(Behaviors.<Void>setup(context -> {
            WatchSessions.spawn(
                    context,
                    sessions,
                    (request, reply) -> owner.tell(new HubOwner.Read(request, reply)),
                    WatchSettings.of(Duration.ofMinutes(10), 1_572_864),
                    () -> jitter.getAsDouble(),
                    meters,
                    supervision);
            spawned.complete(null);
            return Behaviors.empty();
        })));
        assertThat(spawned).succeedsWithin(WAIT_SECONDS, TimeUnit.SECONDS);
        return guardian;
    }

    /** A client that takes one response at a time from a queue. */
    private final class Client implements WatchListener {
        final BlockingQueue<Object> received = new LinkedBlockingQueue<>();
        final WatchStreamHandle stream = WatchStreamHandle.open(sessions, this);

        @Override
        public void onResponse(WatchResponse response) {
            received.add(response);
        }

        @Override
        public void onError(EtcdError error) {
            received.add(error);
        }

        WatchResponse next() throws InterruptedException {
            Object next = received.poll(WAIT_SECONDS, TimeUnit.SECONDS);
            assertThat(next).isInstanceOf(WatchResponse.class);
            return (WatchResponse) next;
        }

        EtcdError error() throws InterruptedException {
            return (EtcdError) received.poll(WAIT_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Each kill would be logged with its stack. */
    @BeforeAll
    static void silenceSupervisors() {
        supervisors().setLevel(Level.OFF);
    }

    @AfterAll
    static void wakeSupervisors() {
        supervisors().setLevel(null);
    }

    private static Logger supervisors() {
        return (Logger) LoggerFactory.getLogger(Supervisor.class);
    }

    @AfterEach
    void stop() {
        kit.shutdownTestKit();
    }

    @Test
    void killedSessionsHubAndParentLoseAndDoubleNothingUnderLoad() throws InterruptedException {
        int writes = 2000;
        owner.tell(new HubOwner.Sessions(sessions));
        List<Client> clients = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            Client client = new Client();
            clients.add(client);
            for (int watch = 0; watch < 3; watch++) {
                client.stream.create(
                        SessionRig.create("a", watch == 0 ? "" : "b", 2).create());
            }
            client.stream.request(3);
        }
        for (int i = 0; i < writes; i++) {
            owner.tell(new HubOwner.Put("a"));
            if (i % 23 == 0) {
                killer.kill(ActorKind.WATCH_SESSIONS);
            }
            if (i % 61 == 0) {
                owner.tell(new HubOwner.Die(i % 5));
            }
            if (i % 101 == 0) {
                var unused = deaths.at("watches", WatchSessions.Next.class);
                sessions.tell(SessionsCommand.Recheck.INSTANCE);
            }
        }

        for (Client client : clients) {
            assertThat(revisions(client, writes)).hasSize(3).allSatisfy((id, revisions) -> {
                assertThat(revisions).hasSize(writes).doesNotHaveDuplicates().isSorted();
                assertThat(revisions.get(0)).isEqualTo(2);
            });
            assertThat(client.received).isEmpty();
        }
    }

    /** Takes everything until each watch has had {@code count} events, granting credit response by response. */
    private Map<Long, List<Long>> revisions(Client client, int count) throws InterruptedException {
        Map<Long, List<Long>> revisions = new HashMap<>();
        for (int missing = 3 * count; missing > 0; ) {
            WatchListener.WatchResponse response = client.next();
            client.stream.request(1);
            if (response.created()) {
                revisions.put(response.watchId(), new ArrayList<>());
            }
            for (WatchListener.WatchEvent event : response.events()) {
                revisions.get(response.watchId()).add(event.event().revision().main());
                missing--;
            }
        }
        return revisions;
    }

    @Test
    void progressTimerRunsAtTheIntervalAndItsShareOfTenPercent() throws InterruptedException {
        owner.tell(new HubOwner.Sessions(sessions));
        Client client = new Client();
        client.stream.request(100);
        client.stream.create(SessionRig.create(1, "a", "", 0, "p").create());
        assertThat(client.next().created()).isTrue();
        owner.tell(new HubOwner.Put("b"));

        time.timePasses(Duration.ofSeconds(629));
        client.stream.create(SessionRig.create(2, "a", "", 0, "").create());
        assertThat(client.next().created()).as("no notice yet").isTrue();
        time.timePasses(Duration.ofSeconds(1));

        WatchListener.WatchResponse notice = client.next();
        assertThat(notice.watchId()).isEqualTo(1);
        assertThat(notice.revision()).isEqualTo(2);
        assertThat(notice.events()).isEmpty();
    }

    @Test
    void aRestartedSessionStillNotifiesOfProgress() throws InterruptedException {
        owner.tell(new HubOwner.Sessions(sessions));
        var death = deaths.at("watch-session", SessionCommand.Create.class);
        Client client = new Client();
        client.stream.request(100);
        client.stream.create(SessionRig.create(1, "a", "", 0, "p").create());
        assertThat(client.next().created()).isTrue();
        assertThat(death).isDone();
        client.stream.progress();
        assertThat(client.next().watchId()).isEqualTo(Responses.NO_WATCH_ID); // it has joined the hub

        time.timePasses(Duration.ofSeconds(630));

        assertThat(client.next().watchId()).isEqualTo(1);
    }

    @Test
    void streamOpenedBeforeTheFirstHubIsServedOnceThereIsOne() throws InterruptedException {
        Client client = new Client();
        client.stream.create(SessionRig.create("a", "", 0).create());
        client.stream.request(10);
        owner.tell(new HubOwner.Put("a"));
        owner.tell(new HubOwner.Sessions(sessions));

        assertThat(client.next().revision()).isEqualTo(2);
        owner.tell(new HubOwner.Put("a"));
        assertThat(client.next().revision()).isEqualTo(3);
    }

    @Test
    void stoppedMemberNotifiesItsStreams() throws InterruptedException {
        owner.tell(new HubOwner.Sessions(sessions));
        Client client = new Client();
        client.stream.create(SessionRig.create("a", "", 0).create());
        client.stream.request(10);
        assertThat(client.next().created()).isTrue();

        kit.stop(guardian);

        assertThat(client.error()).isEqualTo(EtcdError.STOPPED);
    }

    @Test
    void failingListenerEndsItsStreamAndNoOther() throws InterruptedException {
        owner.tell(new HubOwner.Sessions(sessions));
        BlockingQueue<EtcdError> errors = new LinkedBlockingQueue<>();
        WatchStreamHandle broken = WatchStreamHandle.open(sessions, new WatchListener() {
            @Override
            public void onResponse(WatchResponse response) {
                throw new IllegalStateException("broken pipe");
            }

            @Override
            public void onError(EtcdError error) {
                errors.add(error);
            }
        });
        Client sound = new Client();
        broken.create(SessionRig.create("a", "", 0).create());
        broken.request(1);
        sound.stream.create(SessionRig.create("a", "", 0).create());
        sound.stream.request(10);

        assertThat(errors.poll(WAIT_SECONDS, TimeUnit.SECONDS)).isEqualTo(EtcdError.STOPPED);
        assertThat(sound.next().created()).isTrue();
        owner.tell(new HubOwner.Put("a"));
        assertThat(sound.next().events()).hasSize(1);
    }

    /** A client that has asked for one watch. */
    private Client watching() {
        Client client = new Client();
        client.stream.create(SessionRig.create("a", "", 0).create());
        client.stream.request(10);
        return client;
    }

    @ParameterizedTest(name = "after handling it: {0}")
    @ValueSource(booleans = {false, true})
    void aSessionThatDiesOfAnEventSendsItOnce(boolean isLate) throws InterruptedException {
        owner.tell(new HubOwner.Sessions(sessions));
        Client client = watching();
        assertThat(client.next().created()).isTrue();
        owner.tell(new HubOwner.Put("a"));
        assertThat(client.next().revision()).isEqualTo(2); // it has joined the hub

        var death = deaths.next("watch-session", 0, isLate, Deaths::exception);
        owner.tell(new HubOwner.Put("a"));
        owner.tell(new HubOwner.Put("a"));

        assertThat(client.next().revision()).isEqualTo(3);
        assertThat(client.next().revision()).isEqualTo(4);
        assertThat(death).isDone();
    }

    @Test
    void aSessionThatIsStoppedBetweenTwoIncarnationsNotifiesItsStream() throws InterruptedException {
        owner.tell(new HubOwner.Sessions(sessions));
        Client client = watching();
        assertThat(client.next().created()).isTrue();
        hoursPerReading = 0; // the third failure in a row is followed by a pause, which never ends here
        for (int i = 0; i < 3; i++) {
            var death = deaths.at("watch-session", SessionCommand.AddCredit.class);
            client.stream.request(1);
            assertThat(death).succeedsWithin(WAIT_SECONDS, TimeUnit.SECONDS);
        }

        kit.stop(guardian);

        assertThat(client.error()).isEqualTo(EtcdError.STOPPED);
        assertThat(meters.sessions.sum()).isZero();
        assertThat(meters.watchers.sum()).isZero();
    }

    @Test
    void anOpenThatFailsIsRepeatedOnceAndThenRefused() throws InterruptedException {
        owner.tell(new HubOwner.Sessions(sessions));
        AtomicLong failuresLeft = new AtomicLong(1);
        jitter = () -> {
            if (failuresLeft.getAndDecrement() > 0) {
                throw new IllegalStateException("a bug");
            }
            return 0.5;
        };
        assertThat(watching().next().created()).isTrue();

        failuresLeft.set(2);
        assertThat(watching().error()).isEqualTo(EtcdError.STOPPED);
        assertThat(watching().next().created()).isTrue();
    }

    @Test
    void opensAndHubAnnouncementsSurviveTheParentsDeath() throws InterruptedException {
        owner.tell(new HubOwner.Sessions(sessions));
        Client first = watching();
        assertThat(first.next().created()).isTrue();

        var death = deaths.at("watches", Object.class);
        Client second = watching();
        assertThat(second.next().created()).isTrue();
        assertThat(death).succeedsWithin(Duration.ofSeconds(60));

        death = deaths.at("watches", Object.class);
        owner.tell(new HubOwner.Die(0)); // the next one is another hub
        owner.tell(new HubOwner.Put("a"));
        assertThat(first.next().events()).hasSize(1);
        assertThat(second.next().events()).hasSize(1);
        assertThat(death).succeedsWithin(Duration.ofSeconds(60));
    }

    @Test
    void aStreamOpenedWithoutAServingActorWaitsForOne() throws InterruptedException {
        kit.stop(guardian);
        Client client = watching();

        serve();
        owner.tell(new HubOwner.Sessions(sessions));

        assertThat(client.next().created()).isTrue();
    }
}
