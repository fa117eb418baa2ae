package dev.akkad.member.peer.remote;

import akka.actor.ExtendedActorSystem;
import akka.serialization.ByteBufferSerializer;
import akka.serialization.SerializerWithStringManifest;
import dev.akkad.base.Bytes;
import java.io.NotSerializableException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * Serializes this package's messages directly into Artery's buffer. Sizes are in bytes:
 *
 * <pre>
 *   question  version 1 │ cluster 8 │ from 8 │ uid 8 │ n 2 │ address n
 *   answer    version 1 │ cluster 8 │ from 8 │ in cluster 1 │ knows asker 1 │ uid 8
 *   report    version 1 │ cluster 8 │ from 8 │ peer message to the end
 * </pre>
 *
 * <p>It also reads the frames of 0.1.0, which 0.3.0 sends too, to a peer that has not greeted it:
 *
 * <pre>
 *   frame     version 1 │ cluster 8 │ from 8 │ 24 more │ n 2 │ address n │ a peer message, or a part, to the end
 * </pre>
 *
 * <p>Anything else is rejected; Artery then logs and drops the message.
 */
public final class RemoteSerializer extends SerializerWithStringManifest implements ByteBufferSerializer {
    static final int IDENTIFIER = 77_102;

    private static final byte VERSION = 1;
    private static final String FRAME = "f";
    private static final String QUESTION = "q";
    private static final String ANSWER = "a";
    private static final String REPORT = "m";
    private static final int UNUSED_FRAME_BYTES = 24;
    private static final int PROBE_BYTES = 1 + 3 * 8 + 2;

    @SuppressWarnings("unused") // the constructor that Akka calls by reflection
    public RemoteSerializer(ExtendedActorSystem system) {}

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object message) {
        if (message instanceof ClusterProbe.Question) {
            return QUESTION;
        }
        if (message instanceof ClusterProbe.Answer) {
            return ANSWER;
        }
        if (message instanceof ReportEnvelope) {
            return REPORT;
        }
        throw unexpected(message);
    }

    @Override
    public byte[] toBinary(Object message) {
        ByteBuffer out = ByteBuffer.allocate(bytes(message));
        toBinary(message, out);
        return out.array();
    }

    @Override
    public void toBinary(Object message, ByteBuffer out) {
        out.put(VERSION);
        if (message instanceof ClusterProbe.Question question) {
            out.putLong(question.clusterId()).putLong(question.from()).putLong(question.uid());
            writeShort(Bytes.utf8(question.address()), out);
        } else if (message instanceof ClusterProbe.Answer answer) {
            out.putLong(answer.clusterId()).putLong(answer.from());
            out.put(flag(answer.inCluster())).put(flag(answer.knowsAsker())).putLong(answer.uid());
        } else if (message instanceof ReportEnvelope envelope) {
            out.putLong(envelope.clusterId())
                    .putLong(envelope.from())
                    .put(envelope.payload().unsafeArray());
        } else {
            throw unexpected(message);
        }
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        return fromBinary(ByteBuffer.wrap(bytes), manifest);
    }

    @Override
    public Object fromBinary(ByteBuffer in, String manifest) throws NotSerializableException {
        try {
            byte version = in.get();
            if (version != VERSION) {
                throw new NotSerializableException("peer format " + version + " (expected: " + VERSION + ")");
            }
            return switch (manifest) {
                case FRAME -> readFrame(in);
                case QUESTION -> readQuestion(in);
                case ANSWER ->
                    new ClusterProbe.Answer(in.getLong(), in.getLong(), in.get() != 0, in.get() != 0, in.getLong());
                case REPORT -> new ReportEnvelope(in.getLong(), in.getLong(), read(in, in.remaining()));
                default -> throw new NotSerializableException("manifest: " + manifest + " (expected: f, q, a or m)");
            };
        } catch (BufferUnderflowException | NegativeArraySizeException | IllegalArgumentException e) {
            throw new NotSerializableException("peer message of kind " + manifest + " cut short");
        }
    }

    private static int bytes(Object message) {
        if (message instanceof ClusterProbe.Question question) {
            return PROBE_BYTES + Bytes.utf8(question.address()).length();
        }
        if (message instanceof ReportEnvelope envelope) {
            return 1 + 2 * 8 + envelope.payload().length();
        }
        return 1 + 2 * 8 + 2 + 8;
    }

    private static ReportEnvelope readFrame(ByteBuffer in) {
        long clusterId = in.getLong();
        long from = in.getLong();
        read(in, UNUSED_FRAME_BYTES);
        read(in, in.getShort());
        return new ReportEnvelope(clusterId, from, read(in, in.remaining()));
    }

    private static ClusterProbe.Question readQuestion(ByteBuffer in) {
        long clusterId = in.getLong();
        long from = in.getLong();
        long uid = in.getLong();
        return new ClusterProbe.Question(
                clusterId, from, read(in, in.getShort()).utf8(), uid);
    }

    private static void writeShort(Bytes text, ByteBuffer out) {
        out.putShort((short) text.length()).put(text.unsafeArray());
    }

    private static Bytes read(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return Bytes.wrap(bytes);
    }

    private static byte flag(boolean value) {
        return (byte) (value ? 1 : 0);
    }

    private static IllegalArgumentException unexpected(Object message) {
        return new IllegalArgumentException(message.getClass() + " (expected: a message of member.peer.remote)");
    }
}
