package dev.akkad.member.runtime.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.typesafe.config.ConfigFactory;
import dev.akkad.member.runtime.supervision.Supervisor.Children;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** An actor that fails on request and reports every other message. Time is frozen unless a test advances it. */
final class SupervisorTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final String FAIL = "fail";

    private final ActorTestKit kit =
            ActorTestKit.create(ManualTime.config().withFallback(ConfigFactory.parseString("akka.loglevel = OFF")));
    private final ManualTime time = ManualTime.get(kit.system());
    private final TestProbe<String> heard = kit.createTestProbe();
    private final AtomicInteger starts = new AtomicInteger();
    private int startsThatFail;

    private final Supervisor.Owner owner = new Supervisor.Owner() {
        @Override
        public void broken(Throwable failure) {
            heard.getRef().tell("broken: " + failure.getMessage());
        }

        @Override
        public void givenUp(int failures, Throwable last) {
            heard.getRef().tell("given up after " + failures);
        }
    };

    /** Each failure would be logged with its stack. */
    @BeforeAll
    static void silence() {
        log().setLevel(Level.OFF);
    }

    @AfterAll
    static void wake() {
        log().setLevel(null);
    }

    private static Logger log() {
        return (Logger) LoggerFactory.getLogger(Supervisor.class);
    }

    @AfterEach
    void shutdown() {
        kit.shutdownTestKit();
    }

    private Behavior<String> mortal() {
        return Behaviors.setup(context -> {
            int start = starts.incrementAndGet();
            if (start > 1 && start <= 1 + startsThatFail) {
                throw new IllegalStateException("cannot start");
            }
            return Behaviors.receive(String.class)
                    .onMessageEquals(FAIL, () -> {
                        throw new IllegalStateException("told to");
                    })
                    .onMessageEquals("break", () -> {
                        throw new AssertionError("told to");
                    })
                    .onMessageEquals("spawn", () -> spawnChild(context))
                    .onAnyMessage(message -> {
                        heard.getRef().tell(message);
                        return Behaviors.same();
                    })
                    .onSignal(PreRestart.class, signal -> {
                        heard.getRef().tell("last words");
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    /** It stops when the test lets it. */
    private Behavior<String> spawnChild(ActorContext<String> context) {
        context.spawn(Behaviors.<String>receiveMessage(message -> Behaviors.same()), "child");
        heard.getRef().tell("children: " + context.getChildren().size());
        return Behaviors.same();
    }

    private ActorRef<String> spawn(Children children) {
        return kit.spawn(Supervisor.restarting("mortal", mortal(), children, () -> 0, owner));
    }

    private void tell(ActorRef<String> actor, String... messages) {
        for (String message : messages) {
            actor.tell(message);
        }
    }

    private void expect(String... messages) {
        for (String message : messages) {
            heard.expectMessage(LONG, message);
        }
    }

    @Test
    void aFailedActorRestartsAtOnce() {
        tell(spawn(Children.STOP), "a", FAIL, "b");

        expect("a", "last words", "b");
        assertThat(starts).hasValue(2);
    }

    @Test
    void nothingIsLostOrOvertakenWhileItPauses() {
        ActorRef<String> actor = spawn(Children.STOP);
        tell(actor, FAIL, FAIL, FAIL, "a", "b", FAIL, "c");
        expect("last words", "last words", "last words");
        heard.expectNoMessage(Duration.ofMillis(1));

        time.timePasses(Duration.ofMillis(5));
        expect("a", "b", "last words");
        tell(actor, "d");
        heard.expectNoMessage(Duration.ofMillis(1));

        time.timePasses(Duration.ofMillis(10));
        expect("c", "d");
    }

    @Test
    void anActorThatFailsDuringStartIsRestartedToo() {
        startsThatFail = 3;
        ActorRef<String> actor = spawn(Children.STOP);
        tell(actor, FAIL, "a");
        expect("last words");

        time.timePasses(Duration.ofMillis(5));
        time.timePasses(Duration.ofMillis(10));

        expect("a");
        assertThat(starts).hasValue(5);
    }

    @Test
    void childrenAreStoppedBeforeARestartOrKept() {
        tell(spawn(Children.STOP), "spawn", FAIL, "spawn");
        expect("children: 1", "last words", "children: 1");

        ActorRef<String> keeping = spawn(Children.KEEP);
        tell(keeping, "spawn", FAIL, "a");
        expect("children: 1", "last words", "a");
    }

    @Test
    void anErrorStopsTheActorForGood() {
        tell(spawn(Children.STOP), "break", "a");

        expect("last words", "broken: told to");
        heard.expectNoMessage(Duration.ofMillis(1));
        assertThat(starts).hasValue(1);
    }

    /** For example when the heap is still full while the failed incarnation cleans up. */
    @Test
    void anErrorDuringPreRestartIsReportedToo() {
        Behavior<String> failingTwice = Behaviors.receive(String.class)
                .onAnyMessage(message -> {
                    throw new IllegalStateException("told to");
                })
                .onSignal(PreRestart.class, signal -> {
                    throw new AssertionError("in cleanup");
                })
                .build();

        tell(kit.spawn(Supervisor.restarting("mortal", failingTwice, Children.STOP, () -> 0, owner)), FAIL);

        expect("broken: in cleanup");
    }

    @Test
    void anErrorDuringPostStopIsReportedToo() {
        Behavior<String> failingLast = Behaviors.receive(String.class)
                .onAnyMessage(message -> Behaviors.stopped())
                .onSignal(PostStop.class, signal -> {
                    throw new AssertionError("in cleanup");
                })
                .build();

        kit.spawn(Supervisor.restarting("mortal", failingLast, Children.STOP, () -> 0, owner))
                .tell("stop");

        expect("broken: in cleanup");
    }

    @Test
    void anActorThatKeepsFailingStops() {
        ActorRef<String> actor = kit.spawn(Supervisor.restarting("mortal", mortal(), Children.STOP, 3, () -> 0, owner));
        tell(actor, FAIL, FAIL, "a", FAIL, "b");

        expect("last words", "last words", "a", "last words", "given up after 3");
        kit.createTestProbe().expectTerminated(actor, LONG);
    }

    @Test
    void aOneShotActorIsNotRestarted() {
        ActorRef<String> actor = kit.spawn(Supervisor.once("mortal", mortal(), owner));
        tell(actor, "a", FAIL, "b");

        expect("a", "last words", "given up after 1");
        kit.createTestProbe().expectTerminated(actor, LONG);
        heard.expectNoMessage(Duration.ofMillis(1));
    }
}
