package dev.akkad.api.service;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.akkad.api.call.GrpcCall;
import dev.akkad.api.call.GrpcStream;
import dev.akkad.base.heap.Budget;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.Outcome;
import dev.akkad.machine.request.Response;
import dev.akkad.machine.wire.Responses;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.LeaseKeepAliveResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * {@code Lease/LeaseKeepAlive}: renewals run concurrently; responses are sent in request order.
 *
 * <p>An unknown lease returns TTL 0, not an error. Reading pauses while a client sends faster than renewals finish, or
 * does not read its responses.
 */
public final class KeepAliveStream implements GrpcStream {
    private static final int UNANSWERED_MAX = 256;

    /** A slot with its response. */
    private static final int SLOT_BYTES = 128;

    private final GrpcCall call;
    private final Deque<Slot> slots = new ArrayDeque<>(2);
    private final Deque<Slot> unsubmitted = new ArrayDeque<>(2);
    private int submitted;
    private boolean halfClosed;
    private boolean paused;

    /** A request that awaits its response. */
    private static final class Slot {
        private final long leaseId;
        private @Nullable Outcome outcome;

        Slot(long leaseId) {
            this.leaseId = leaseId;
        }
    }

    public KeepAliveStream(GrpcCall call) {
        this.call = call;
    }

    @Override
    public void onMessage(byte[] message) throws InvalidProtocolBufferException {
        Slot slot = new Slot(LeaseKeepAliveRequest.parseFrom(message).getID());
        call.reservation().add(Budget.KEEP_ALIVES, SLOT_BYTES);
        slots.add(slot);
        unsubmitted.add(slot);
        call.record().trace().onRenewal(slot.leaseId);
        submit();
        if (!paused && (slots.size() >= UNANSWERED_MAX || !unsubmitted.isEmpty())) {
            paused = true;
            call.pauseRequest();
        }
    }

    /** A stream that has been admitted is never refused. While its budget is full, it renews one lease at a time. */
    private void submit() {
        while (!unsubmitted.isEmpty()
                && (submitted == 0 || call.reservation().hasRoom(Budget.KEEP_ALIVES, SLOT_BYTES))) {
            Slot slot = unsubmitted.remove();
            submitted++;
            call.member().keepAlive(slot.leaseId, call.innerReply(outcome -> onOutcome(slot, outcome)));
        }
    }

    private void onOutcome(Slot slot, Outcome outcome) {
        slot.outcome = outcome;
        submitted--;
        submit();
        sendAnswered();
    }

    private void sendAnswered() {
        while (!call.isEnded()) {
            Slot first = slots.peek();
            if (first == null || first.outcome == null) {
                break;
            }
            if (!call.isWritable()) {
                call.onWritable(this::sendAnswered);
                return;
            }
            slots.remove();
            call.reservation().add(Budget.KEEP_ALIVES, -SLOT_BYTES);
            call.record().trace().onOutcome(first.outcome);
            send(first.leaseId, first.outcome);
        }
        if (slots.isEmpty() && halfClosed) {
            call.complete();
        } else if (paused && unsubmitted.isEmpty() && slots.size() < UNANSWERED_MAX / 2) {
            paused = false;
            call.resumeRequest();
        }
    }

    private void send(long leaseId, Outcome outcome) {
        if (outcome instanceof Outcome.Done done) {
            call.send(Responses.of(Origins.at(call, done.response().revision()), done.response()));
        } else if (outcome instanceof Outcome.Refused refused) {
            if (refused.error() == EtcdError.LEASE_NOT_FOUND) {
                call.send(gone(leaseId));
            } else {
                call.refuse(refused.error());
            }
        }
    }

    private LeaseKeepAliveResponse gone(long leaseId) {
        long revision = call.loop().member().status().store().revision();
        Response.LeaseKeepAlive answer = new Response.LeaseKeepAlive(revision, leaseId, 0);
        return (LeaseKeepAliveResponse) Responses.of(Origins.of(call), answer);
    }

    @Override
    public void onHalfClose() {
        halfClosed = true;
        sendAnswered();
    }

    @Override
    public void onEnd() {
        slots.clear();
        unsubmitted.clear();
    }
}
