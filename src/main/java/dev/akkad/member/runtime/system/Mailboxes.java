package dev.akkad.member.runtime.system;

import akka.actor.AbstractExtensionId;
import akka.actor.ActorPath;
import akka.actor.ClassicActorSystemProvider;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.actor.ExtensionIdProvider;
import dev.akkad.member.health.meter.ActorMeters.Mailbox;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import scala.jdk.javaapi.CollectionConverters;

/** The mailboxes of one ActorSystem's own actors, for the metrics and the web console. Thread-safe. */
public final class Mailboxes implements Extension {
    private static final Id ID = new Id();
    private static final String OURS = "user";
    private static final String OURS_IN_THE_SYSTEM = "akkad";

    /** @param name its label in the metrics */
    private record Owner(String name, String path, ActorPath own) {}

    private final Map<MeteredMailbox.Queue, Owner> actorByQueue = new ConcurrentHashMap<>();

    private final Map<ActorPath, Integer> held = new ConcurrentHashMap<>();

    private Mailboxes() {}

    public static Mailboxes of(ClassicActorSystemProvider system) {
        return ID.get(system);
    }

    /** Queued messages by actor; anonymous children are summed as {@code parent/*}. */
    public SortedMap<String, Long> waiting() {
        SortedMap<String, Long> waiting = new TreeMap<>();
        actorByQueue.forEach((queue, actor) -> waiting.merge(actor.name(), (long) queue.numberOfMessages(), Long::sum));
        return waiting;
    }

    /** Anonymous children are summed here too. */
    public List<Mailbox> byPath() {
        SortedMap<String, Mailbox> all = new TreeMap<>();
        actorByQueue.forEach((queue, actor) -> all.merge(
                actor.path(),
                new Mailbox(
                        actor.path(), 1, queue.numberOfMessages(), queue.received(), held.getOrDefault(actor.own(), 0)),
                Mailbox::plus));
        return List.copyOf(all.values());
    }

    void add(ActorPath path, MeteredMailbox.Queue queue) {
        List<String> names =
                new ArrayList<>(CollectionConverters.asJava(path.elements().toSeq()));
        boolean isOurs = !names.isEmpty() && names.get(0).equals(OURS);
        if (!isOurs && (names.size() < 2 || !names.get(1).startsWith(OURS_IN_THE_SYSTEM))) {
            return;
        }
        String name = names.get(names.size() - 1);
        if (name.startsWith("$")) {
            name = names.get(names.size() - 2) + "/*";
            names.set(names.size() - 1, "*");
        }
        actorByQueue.put(queue, new Owner(names.size() == 1 ? "guardian" : name, "/" + String.join("/", names), path));
    }

    void remove(MeteredMailbox.Queue queue) {
        Owner actor = actorByQueue.remove(queue);
        if (actor != null) {
            held.remove(actor.own());
        }
    }

    /** So many messages have left this actor's mailbox, and wait for the end of its pause. */
    public void holds(ActorPath actor, int messages) {
        held.put(actor, messages);
    }

    private static final class Id extends AbstractExtensionId<Mailboxes> implements ExtensionIdProvider {
        @Override
        public Id lookup() {
            return this;
        }

        @Override
        public Mailboxes createExtension(ExtendedActorSystem system) {
            return new Mailboxes();
        }
    }
}
