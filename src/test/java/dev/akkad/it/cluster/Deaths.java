package dev.akkad.it.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import dev.akkad.member.supervision.ActorKind;
import dev.akkad.member.supervision.BehaviorDecorator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Makes actors of members in this JVM throw, as a bug would. Each method that orders a death returns at once. */
public final class Deaths {
    /** Matches any member: the first whose actor of that name gets a message. */
    public static final int ANY = -1;

    /** A message that kills an actor which normal work leaves idle. */
    private enum Poke {
        INSTANCE
    }

    /**
     * @param isLate after the message was handled, not before
     * @param done completes with the member
     */
    private record Order(
            int member, Class<?> message, boolean isLate, Runnable failure, CompletableFuture<Integer> done) {}

    private final Map<String, Order> orders = new ConcurrentHashMap<>();
    private final Map<String, Map<Integer, ActorRef<Object>>> started = new ConcurrentHashMap<>();

    /** Throws instead of handling the next message of this type. */
    public CompletableFuture<Integer> at(String actor, Class<?> message) {
        return order(actor, new Order(ANY, message, false, Deaths::exception, new CompletableFuture<>()));
    }

    /** At the next message; completes with the member whose actor it was. */
    public CompletableFuture<Integer> next(String actor, int member, boolean isLate, Runnable failure) {
        return order(actor, new Order(member, Object.class, isLate, failure, new CompletableFuture<>()));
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

    public void poke(String actor) {
        started.get(actor).values().forEach(ref -> ref.tell(Poke.INSTANCE));
    }

    /** Throws if the death of this actor was ordered; {@code work} runs only before a late one. */
    void strike(String actor, int member, Object message, Runnable work) {
        Order order = orders.get(actor);
        boolean isMeant = order != null
                && (order.member() == ANY || order.member() == member)
                && order.message().isInstance(message);
        if (isMeant && orders.remove(actor, order)) {
            order.done().complete(member);
            if (order.isLate()) {
                work.run();
            }
            order.failure().run();
        }
    }

    public BehaviorDecorator of(int member) {
        return new BehaviorDecorator() {
            @Override
            public <T> Behavior<T> around(ActorKind kind, Behavior<T> behavior) {
                return behavior;
            }

            @Override
            public <T> Behavior<T> within(String name, Behavior<T> behavior) {
                Behavior<Object> mortal = Behaviors.intercept(() -> new Mortal<T>(name, member), behavior);
                return mortal.narrow();
            }

            @Override
            public <T> Behavior<T> withinEscalating(String name, Behavior<T> behavior) {
                return within(name, behavior);
            }
        };
    }

    private final class Mortal<T> extends BehaviorInterceptor<Object, T> {
        private final String name;
        private final int member;

        private Mortal(String name, int member) {
            super(Object.class);
            this.name = name;
            this.member = member;
        }

        @Override
        public Behavior<T> aroundStart(TypedActorContext<Object> context, PreStartTarget<T> target) {
            started.computeIfAbsent(name, unused -> new ConcurrentHashMap<>())
                    .put(member, context.asJava().getSelf());
            return target.start(context);
        }

        @Override
        @SuppressWarnings("unchecked") // besides a poke, only the actor's messages come in
        public Behavior<T> aroundReceive(TypedActorContext<Object> context, Object message, ReceiveTarget<T> target) {
            if (message == Poke.INSTANCE) {
                strike(name, member, message, () -> {});
                return Behaviors.same();
            }
            strike(name, member, message, () -> target.apply(context, (T) message));
            return target.apply(context, (T) message);
        }
    }
}
