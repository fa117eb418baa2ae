package dev.akkad.sim.engine.worlds;

import com.google.protobuf.Message;
import dev.akkad.api.call.Transport;
import dev.akkad.embed.internal.Wire;
import dev.akkad.machine.wire.GrpcCode;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.GrpcErrors;
import dev.akkad.sim.SimulatedCluster;
import dev.akkad.sim.engine.threads.Life;
import dev.akkad.sim.loop.Host;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One call between a process and a member, on a connection of its own. Each direction keeps its order. A lost message
 * breaks the connection, and each side learns that in its own time. All but {@link Wire.Call} runs on the carrier.
 */
final class Exchange implements Wire.Call {
    private static final long REDIAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long NOTICE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);
    private static final GrpcError REFUSED = new GrpcError(GrpcCode.UNAVAILABLE, "connection refused");
    private static final GrpcError BROKEN = new GrpcError(GrpcCode.UNAVAILABLE, "connection reset");

    private final Calls calls;
    private final SimulatedCluster cluster;
    private final Life life;
    private final Wire.Head head;
    private final Wire.Listener listener;
    private final CallStory told;
    private final WorldTransport transport;

    private final Queue<Runnable> toMember = new ArrayDeque<>();
    private final Queue<Runnable> toClient = new ArrayDeque<>();
    /** What has reached the process, for its listener. */
    private final Queue<Runnable> arrived = new ArrayDeque<>();

    private SimulatedCluster.@Nullable Endpoint endpoint;
    private final AnswerCheck.OfCall check;

    private boolean isBroken;
    private boolean isOver;

    Exchange(Calls calls, Life life, Wire.Head head, Wire.Listener listener, CallStory told) {
        this.calls = calls;
        this.cluster = calls.cluster();
        this.life = life;
        this.head = head;
        this.listener = listener;
        this.told = told;
        this.check = calls.answers().ofCall(head.method());
        this.transport = new WorldTransport(this, head.headers());
    }

    boolean isOf(Life asked) {
        return life.equals(asked);
    }

    void begin() {
        if (head.timeoutNanos() <= 0) {
            end(GrpcErrors.DEADLINE_EXCEEDED);
        }
        life.after(head.timeoutNanos(), () -> end(GrpcErrors.DEADLINE_EXCEEDED));
        toMember.add(() -> calls.ports().start(Objects.requireNonNull(endpoint), head.method(), transport));
        long delay = calls.startDelayNanos(head.method());
        if (delay == 0) {
            dial();
        } else {
            cluster.loop().later(life.host(), delay, this::dial);
        }
    }

    private void dial() {
        if (isOver) {
            return;
        }
        SimulatedCluster.Endpoint found = cluster.anyEndpoint(calls.random());
        if (found != null) {
            endpoint = found;
            told.reaches(found.name());
            toMember.forEach(each -> carry(found.host(), toMember));
        } else if (head.waitsForReady() || calls.cuts().isCutOff(life.name())) { // no refusal would reach it
            cluster.loop().later(life.host(), REDIAL_NANOS, this::dial);
        } else {
            cluster.loop().later(life.host(), cluster.delayNanos(), () -> end(REFUSED));
        }
    }

    private void carry(Host to, Queue<Runnable> direction) {
        cluster.loop().later(to, cluster.delayNanos(), () -> {
            if (calls.cuts().isCutOff(life.name())) {
                calls.cuts().hold(life.name(), () -> carry(to, direction));
            } else {
                direction.remove().run();
            }
        });
    }

    private void sendToMember(Runnable arrival) {
        if (!isBroken) {
            toMember.add(arrival);
            if (endpoint != null) {
                carry(endpoint.host(), toMember);
            }
        }
    }

    private void sendToClient(Runnable arrival) {
        if (!isBroken) {
            toClient.add(arrival);
            carry(life.host(), toClient);
        }
    }

    @Override
    public Runnable prepare(byte[] message) {
        told.asks(message);
        return () -> calls.scheduler().onLoop(() -> {
            cluster.loop().digest().add(message);
            if (isOver || isBroken) {
                return;
            }
            if (calls.loses()) {
                breakOff("the request was lost");
            } else {
                sendToMember(() -> receive(message));
            }
        });
    }

    private void receive(byte[] message) {
        int most = calls.ports().messageBytesMax();
        if (message.length > most) {
            transport.receive(call -> call.onMalformed(GrpcErrors.messageTooLarge(message.length, most)));
        } else {
            told.arrives();
            transport.receive(call -> call.onMessage(message));
        }
    }

    @Override
    public void halfClose() {
        calls.scheduler().onLoop(() -> sendToMember(() -> transport.receive(Transport.Receiver::onRequestEnd)));
    }

    @Override
    public void cancel() {
        calls.scheduler().onLoop(() -> end(new GrpcError(GrpcCode.CANCELLED, "cancelled by the client")));
    }

    void fromMember(byte[] message) {
        Message response = Messages.response(head.method(), message);
        check.answered(told.request(), response);
        told.memberAnswers(response);
        if (!isBroken && calls.loses()) {
            breakOff("the answer was lost");
        }
        sendToClient(() -> {
            if (!isOver) {
                told.hears(response);
                tell(() -> listener.onMessage(message));
            }
        });
    }

    void endedByMember(GrpcError status) {
        sendToClient(() -> end(status));
        // Not from within the call that has just ended.
        cluster.loop().submit(Objects.requireNonNull(endpoint).host(), transport::close);
    }

    /** A member has crashed, perhaps ours. What it has sent still arrives. */
    void checkMember() {
        if (endpoint != null && !endpoint.host().isAlive()) {
            breakOff(endpoint.name() + " died");
        }
    }

    private void breakOff(String why) {
        if (!isBroken) {
            told.breaks(why);
            hangUp();
            life.after(1 + calls.random().nextLong(NOTICE_NANOS_MAX), () -> {
                toClient.add(() -> end(BROKEN));
                carry(life.host(), toClient);
            });
        }
    }

    /** The member hears, after all that is under way, that the client is gone. */
    private void hangUp() {
        sendToMember(transport::close);
        isBroken = true;
    }

    /** The process is gone. */
    void abandon() {
        hangUp();
        calls.closed(this);
        told.isLeft();
    }

    void reportPending() {
        told.isPending();
    }

    private void end(GrpcError status) {
        if (!isOver) {
            isOver = true;
            hangUp();
            calls.closed(this);
            told.ends(status);
            tell(() -> listener.onEnd(status.code().number(), status.text()));
        }
    }

    /** An event stays in the queue while it is told, so that one thread tells them all. */
    private void tell(Runnable event) {
        arrived.add(event);
        if (arrived.size() == 1) {
            life.execute(() -> {
                while (!arrived.isEmpty()) {
                    arrived.element().run();
                    arrived.remove();
                }
            });
        }
    }
}
