package dev.akkad.member.pair;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.base.Bytes;
import dev.akkad.member.verdict.PairStatus.Obstacle;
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
        String detail) {
    private static final int DETAIL_LENGTH_MAX = 400;
    private static final int FIXED_BYTES = 4 * Long.BYTES + 5 + 2 * Integer.BYTES + Character.BYTES;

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

        boolean isDecided(int probe) {
            return (decided & 1 << probe) != 0;
        }

        Race with(int probe, boolean isWon) {
            return new Race(id, decided | 1 << probe, isWon ? won | 1 << probe : won);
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
        ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + text.length);
        out.putLong(history).putLong(changeIndex).putLong(committed);
        out.put((byte) (isSoleVoter ? 1 : 0)).put((byte) (isLeaving ? 1 : 0));
        out.put((byte) fitness.ordinal()).put((byte) claim.ordinal());
        out.put(access.map(Obstacle::ordinal).orElse(-1).byteValue());
        out.putLong(race.id()).putInt(race.decided()).putInt(race.won());
        return Bytes.wrap(out.putChar((char) text.length).put(text).array());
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
                    readText(in)));
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    private static String readText(ByteBuffer in) {
        byte[] text = new byte[in.getChar()];
        in.get(text);
        return new String(text, UTF_8);
    }
}
