package dev.akkad.member.remote.legacy;

import akka.actor.Dropped;
import akka.actor.typed.Behavior;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import dev.akkad.base.Bytes;
import dev.akkad.base.SizeLimits;
import dev.akkad.member.meter.Drops.Reason;
import dev.akkad.member.remote.PeerFrame;

/** The well-known actor of one lane: reassembles payloads and delivers them. A restart loses only payloads. */
final class PeerInbox extends AbstractBehavior<Object> {
    /** Limit for the partial payloads of one lane: what a peer may queue for it. */
    static final int REASSEMBLY_BYTES_MAX = Math.toIntExact(SizeLimits.FORMER.queuedBytesMax());

    private final ArteryPeerTransport transport;
    private final Reassembly reassembly = new Reassembly(REASSEMBLY_BYTES_MAX);

    private PeerInbox(ActorContext<Object> context, ArteryPeerTransport transport) {
        super(context);
        this.transport = transport;
    }

    /** @param countsUnsent whether this inbox counts the frames, of any lane, that Artery's full queues drop */
    static Behavior<Object> create(ArteryPeerTransport transport, boolean countsUnsent) {
        return Behaviors.setup(context -> {
            if (countsUnsent) {
                context.getSystem()
                        .eventStream()
                        .tell(new EventStream.Subscribe<>(
                                Dropped.class, context.getSelf().narrow()));
            }
            return new PeerInbox(context, transport);
        });
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder()
                .onMessage(PeerFrame.class, this::onFrame)
                .onMessage(Dropped.class, this::onDropped)
                .build();
    }

    private Behavior<Object> onDropped(Dropped dropped) {
        if (dropped.message() instanceof PeerFrame frame) {
            transport.traffic().dropped(Reason.QUEUE_FULL, frame.header().to(), 1);
        }
        return this;
    }

    private Behavior<Object> onFrame(PeerFrame frame) {
        if (!transport.admits(frame.header())) {
            return this;
        }
        long givenUpBefore = reassembly.givenUp();
        Bytes payload = reassembly.accept(frame);
        transport.traffic().dropped(Reason.INCOMPLETE, frame.header().from(), reassembly.givenUp() - givenUpBefore);
        if (payload != null) {
            transport.deliver(frame.header().from(), payload);
        }
        return this;
    }
}
