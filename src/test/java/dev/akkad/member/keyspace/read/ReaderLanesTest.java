package dev.akkad.member.keyspace.read;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.machine.Machine;
import dev.akkad.machine.MachineSettings;
import dev.akkad.machine.MemoryStore;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.member.MemberContexts;
import dev.akkad.member.client.pending.PendingRead;
import dev.akkad.member.client.pending.PendingRequests;
import dev.akkad.member.health.meter.ActorMeters;
import dev.akkad.member.runtime.MemberContext;
import dev.akkad.member.runtime.supervision.BehaviorDecorator;
import dev.akkad.member.runtime.supervision.Supervision;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** On the production threads, while every list lane is reading a list and has more waiting. */
@Timeout(30)
final class ReaderLanesTest {
    private static final int LANES = 2;
    private static final int LISTS = 50;

    /** How many lists may be read before another lane's turn: one per thread, plus a margin. */
    private static final int LISTS_OF_A_TURN = 10;

    private final ActorTestKit kit = ActorTestKit.create();
    private final MemberContext member = MemberContexts.of(1, List.of());
    private final CompletableFuture<Outcome> answer = new CompletableFuture<>();
    private final CountDownLatch inHand = new CountDownLatch(LANES);
    private final CountDownLatch goOn = new CountDownLatch(1);
    private final CountDownLatch over = new CountDownLatch(1);
    private final AtomicInteger begun = new AtomicInteger();
    private Readers readers;

    @BeforeEach
    void list() throws Exception {
        member.machineState().publishMachine(Machine.open(new MemoryStore(), MachineSettings.DEFAULT));
        CompletableFuture<Readers> spawned = new CompletableFuture<>();
        kit.spawn(Behaviors.setup(context -> {
            spawned.complete(Readers.spawn(
                    context,
                    member.forReaders(),
                    member.readerQueues(),
                    new Supervision(BehaviorDecorator.NONE, new ActorMeters(), () -> 0, (ending, reason) -> {})));
            return Behaviors.empty();
        }));
        readers = spawned.get();
        for (int i = 0; i < LISTS; i++) {
            readers.list(new ReadWork.History(this::readList));
        }
        inHand.await();
    }

    @AfterEach
    void shutdown() {
        goOn.countDown();
        over.countDown();
        kit.shutdownTestKit();
    }

    private void readList() {
        int number = begun.incrementAndGet();
        inHand.countDown();
        try {
            (number > LISTS_OF_A_TURN ? over : goOn).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aReadOfFewKeysDoesNotWaitForAnyList() throws Exception {
        member.inFlight()
                .pending
                .register(new PendingRequests.Waiting(1, PendingRequests.Kind.READ, 0, answer::complete));

        readers.read(List.of(new PendingRead(1, null)));

        assertThat(answer.get()).isEqualTo(new Outcome.Done(new Response.Done(1)));
    }

    @Test
    void aHashHasItsTurnBeforeTheListsAreAllRead() throws Exception {
        readers.hash(new ReadWork.HashToCompare(0, 0, answer::complete));

        goOn.countDown();

        assertThat(answer.get()).isEqualTo(new Outcome.Refused(EtcdError.STOPPED));
    }
}
