package dev.akkad.member.runtime.system;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import akka.dispatch.NodeMessageQueue;
import akka.dispatch.ProducesMessageQueue;
import akka.dispatch.UnboundedMessageQueueSemantics;
import com.typesafe.config.Config;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import scala.Option;

/** Akka's default typed mailbox, registered with {@link Mailboxes} while its actor lives. Instantiated by name. */
public final class MeteredMailbox implements MailboxType, ProducesMessageQueue<MeteredMailbox.Queue> {
    public MeteredMailbox(ActorSystem.Settings settings, Config config) {}

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        if (owner.isEmpty() || system.isEmpty()) {
            return new NodeMessageQueue();
        }
        Mailboxes mailboxes = Mailboxes.of(system.get());
        Queue queue = new Queue(mailboxes);
        mailboxes.add(owner.get().path(), queue);
        return queue;
    }

    /** Counts the messages that its actor takes, and unregisters the queue when the actor stops. */
    static final class Queue implements MessageQueue, UnboundedMessageQueueSemantics {
        private final NodeMessageQueue messages = new NodeMessageQueue();
        private final AtomicLong received = new AtomicLong();
        private final Mailboxes mailboxes;

        Queue(Mailboxes mailboxes) {
            this.mailboxes = mailboxes;
        }

        @Override
        public void enqueue(ActorRef receiver, Envelope message) {
            messages.enqueue(receiver, message);
        }

        @Override
        public @Nullable Envelope dequeue() {
            Envelope next = messages.dequeue();
            if (next != null) {
                received.setOpaque(received.getPlain() + 1); // there is one consumer, so this needs no fence
            }
            return next;
        }

        long received() {
            return received.getOpaque();
        }

        @Override
        public int numberOfMessages() {
            return messages.numberOfMessages();
        }

        @Override
        public boolean hasMessages() {
            return messages.hasMessages();
        }

        @Override
        public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
            mailboxes.remove(this);
            messages.cleanUp(owner, deadLetters);
        }
    }
}
