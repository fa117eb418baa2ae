package dev.akkad.member.consensus.pair;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.Bytes;
import dev.akkad.member.consensus.witness.WitnessClient;
import dev.akkad.member.health.verdict.PairStatus.Obstacle;
import dev.akkad.member.membership.recovery.Notes.Token;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * What a member with a witness tells the voters once a heartbeat.
 *
 * @param changeIndex of the last change of voters or witness that it knows to be committed
 * @param claim for the pairing at that index
 * @param access what keeps it from using the witness
 * @param detail the storage's last error
 * @param sharing empty from release 0.3.0
 * @param awaitsRedial whether clients may not have dialled its peer again, which has been away
 */
record PairReport(
        long history,
        long changeIndex,
        long committed,
        boolean isSoleVoter,
        boolean isLeaving,
        Fitness fitness,
        Claim claim,
        Optional<Obstacle> access,
        Race race,
        String detail,
        Optional<Sharing> sharing,
        boolean awaitsRedial) {
    private static final int DETAIL_LENGTH_MAX = 400;
    private static final int FIXED_BYTES = 4 * Long.BYTES + 5 + 2 * Integer.BYTES + Character.BYTES;
    private static final int SHARING_BYTES = 3 * Long.BYTES + 1;

    enum Claim {
        NONE,
        /** Sent, or found to be its own. */
        OPEN,
        LOST
    }

    /** Its part in the set-up of the witness id {@code id}, with a bit for each probe. */
    record Race(long id, int decided, int won) {
        static final int PROBES = 20;
        static final int ALL = (1 << PROBES) - 1;
        static final Race NONE = new Race(0, 0, 0);

        /** A bit of {@code won} that no probe has. */
        private static final int FLAW = 1 << PROBES;

        boolean isDecided(int probe) {
            return (decided & 1 << probe) != 0;
        }

        Race with(int probe, WitnessClient.Probe result) {
            Race next = new Race(id, decided | 1 << probe, result == WitnessClient.Probe.LOST ? won : won | 1 << probe);
            return result == WitnessClient.Probe.WON_TWICE ? next.flawed() : next;
        }

        /** The storage has created an object twice. */
        Race flawed() {
            return new Race(id, decided, won | FLAW);
        }

        boolean isFlawed() {
            return (won & FLAW) != 0;
        }
    }

    /**
     * Its part in showing that both see one witness.
     *
     * @param token the one that this process has written
     * @param seen the value of the peer's that it has found last
     */
    record Sharing(Token token, long seen) {
        static final Sharing NONE = new Sharing(Token.NONE, 0);

        boolean isMutualWith(Sharing peer) {
            return seen != 0 && seen == peer.token.value() && peer.seen != 0 && peer.seen == token.value();
        }
    }

    PairReport {
        detail = detail.substring(0, Math.min(detail.length(), DETAIL_LENGTH_MAX));
    }

    boolean has(Obstacle obstacle) {
        return access.equals(Optional.of(obstacle));
    }

    Bytes encode() {
        byte[] text = detail.getBytes(UTF_8);
        ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + text.length + SHARING_BYTES);
        out.putLong(history).putLong(changeIndex).putLong(committed);
        out.put((byte) (isSoleVoter ? 1 : 0)).put((byte) (isLeaving ? 1 : 0));
        out.put((byte) fitness.ordinal()).put((byte) claim.ordinal());
        out.put(access.map(Obstacle::ordinal).orElse(-1).byteValue());
        out.putLong(race.id()).putInt(race.decided()).putInt(race.won());
        out.putChar((char) text.length).put(text);
        Sharing own = sharing.orElseThrow();
        out.putLong(own.token().witnessId()).putLong(own.token().value()).putLong(own.seen());
        return Bytes.wrap(out.put((byte) (awaitsRedial ? 1 : 0)).array());
    }

    /** Empty if it is malformed. Later releases may add fields at the end. */
    static Optional<PairReport> decode(Bytes bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes.toByteArray());
        try {
            return Optional.of(new PairReport(
                    in.getLong(),
                    in.getLong(),
                    in.getLong(),
                    in.get() != 0,
                    in.get() != 0,
                    Fitness.values()[in.get()],
                    Claim.values()[in.get()],
                    Optional.of(in.get()).filter(code -> code >= 0).map(code -> Obstacle.values()[code]),
                    new Race(in.getLong(), in.getInt(), in.getInt()),
                    readText(in),
                    in.hasRemaining() ? Optional.of(readSharing(in)) : Optional.empty(),
                    in.hasRemaining() && in.get() != 0));
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    private static Sharing readSharing(ByteBuffer in) {
        if (in.remaining() < SHARING_BYTES) {
            throw new BufferUnderflowException();
        }
        return new Sharing(new Token(in.getLong(), in.getLong()), in.getLong());
    }

    private static String readText(ByteBuffer in) {
        byte[] text = new byte[in.getChar()];
        in.get(text);
        return new String(text, UTF_8);
    }
}
