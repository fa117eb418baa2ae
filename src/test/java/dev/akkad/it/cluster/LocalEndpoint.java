package dev.akkad.it.cluster;

import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Request;
import dev.akkad.machine.request.Response;
import dev.akkad.member.client.Member;
import dev.akkad.member.client.Reply;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Result;
import dev.akkad.sim.workload.Requests;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;

/** Sends requests to a member in this JVM, bypassing the client port. */
final class LocalEndpoint implements Endpoint {
    private final Member member;
    private final BiConsumer<Request, Reply<Outcome>> requests;

    LocalEndpoint(Member member) {
        this(member, member::submit);
    }

    /** @param requests brings a request to the member */
    LocalEndpoint(Member member, BiConsumer<Request, Reply<Outcome>> requests) {
        this.requests = requests;
        this.member = member;
    }

    @Override
    public Result execute(Action action, Duration deadline) {
        return Requests.result(submit(Requests.of(action), deadline));
    }

    @Override
    public Watching watch(String name, String from, String to, long startRevision) {
        return LocalWatch.open(member, name, from, to, startRevision);
    }

    @Override
    public void hurry() {
        // There is no connection.
    }

    /** Any error leaves the outcome of a write unknown: the fault may have struck after it was forwarded. */
    private Response submit(Request request, Duration deadline) {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        requests.accept(request, answer::complete);
        try {
            Outcome outcome = answer.get(deadline.toMillis(), TimeUnit.MILLISECONDS);
            if (outcome instanceof Outcome.Done done) {
                return done.response();
            }
            throw new CallFailedException(false, outcome.toString());
        } catch (TimeoutException | ExecutionException e) {
            throw new CallFailedException(false, "no answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CallFailedException(false, "interrupted", e);
        }
    }
}
