package dev.akkad.it.cluster;

import akka.actor.typed.ActorRef;
import dev.akkad.member.runtime.supervision.ActorKiller;
import dev.akkad.member.runtime.supervision.ActorKiller.Strike;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Makes actors of members in this JVM throw, as a bug would. Each method that orders a death returns at once. */
public final class Deaths {
    /** Matches any member: the first whose actor of that name gets a message. */
    public static final int ANY = -1;

    /** @param done completes with the member */
    private record Order(int member, Class<?> message, Strike strike, CompletableFuture<Integer> done) {}

    private final Map<String, Order> orders = new ConcurrentHashMap<>();
    private final Map<String, Map<Integer, ActorRef<?>>> started = new ConcurrentHashMap<>();

    /** Throws instead of handling the next message of this type. */
    public CompletableFuture<Integer> at(String actor, Class<?> message) {
        return order(actor, new Order(ANY, message, new Strike(false, Deaths::exception), new CompletableFuture<>()));
    }

    /** At the next message; completes with the member whose actor it was. */
    public CompletableFuture<Integer> next(String actor, int member, boolean isLate, Runnable failure) {
        return order(actor, new Order(member, Object.class, new Strike(isLate, failure), new CompletableFuture<>()));
    }

    private CompletableFuture<Integer> order(String actor, Order order) {
        orders.put(actor, order);
        return order.done();
    }

    public static void exception() {
        throw new IllegalStateException("killed on purpose");
    }

    @SuppressWarnings("DoNotCallSuggester")
    public // throwing is its purpose
    static void error() {
        throw new AssertionError("killed on purpose");
    }

    /** Throws an error that Akka treats as fatal and does not catch. */
    @SuppressWarnings("DoNotCallSuggester")
    public // throwing is its purpose
    static void fatalError() {
        throw new LinkageError("killed on purpose");
    }

    /** The actors that are yet to be killed. */
    public Set<String> ordered() {
        return Set.copyOf(orders.keySet());
    }

    /** The names of all actors that were ever started. */
    public Set<String> names() {
        return Set.copyOf(started.keySet());
    }

    /** Sends a message to an actor that normal work leaves idle, so that it can die of it. */
    public void poke(String actor) {
        started.get(actor).values().forEach(ActorKiller::poke);
    }

    /** Throws if the death of this actor was ordered; for an actor that no interceptor reaches. */
    public void strike(String actor, int member, Object message) {
        Strike strike = take(actor, member, message);
        if (strike != null) {
            strike.failure().run();
        }
    }

    private Strike take(String actor, int member, Object message) {
        Order order = orders.get(actor);
        boolean isMeant = order != null
                && (order.member() == ANY || order.member() == member)
                && order.message().isInstance(message);
        if (!isMeant || !orders.remove(actor, order)) {
            return null;
        }
        order.done().complete(member);
        return order.strike();
    }

    public ActorKiller of(int member) {
        return new ActorKiller(new ActorKiller.Plan() {
            @Override
            public Strike strike(String actor, Object message) {
                return take(actor, member, message);
            }

            @Override
            public void started(String actor, ActorRef<?> self) {
                started.computeIfAbsent(actor, unused -> new ConcurrentHashMap<>())
                        .put(member, self);
            }
        });
    }
}
