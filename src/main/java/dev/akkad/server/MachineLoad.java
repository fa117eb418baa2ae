package dev.akkad.server;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * How busy all processors of the machine are, by Linux's {@code /proc/stat}. Java cannot tell: under a CPU limit, it
 * reports only the container's own load, which is low when its neighbours starve it.
 */
final class MachineLoad {
    static final double UNKNOWN = -1;

    /** The columns up to {@code steal}. Those of guests follow, and are counted in the first two already. */
    private static final int COLUMNS = 8;

    private static final int IDLE = 3;
    private static final int IO_WAIT = 4;

    private final Path stat;
    private long idleTicks;
    private long allTicks;

    MachineLoad(Path stat) {
        this.stat = stat;
    }

    /** The share of the time since the last call in which the processors were not idle, or {@link #UNKNOWN}. */
    double sample() {
        long[] ticks = readTicks();
        if (ticks.length < COLUMNS) {
            return UNKNOWN;
        }
        long idle = ticks[IDLE] + ticks[IO_WAIT] - idleTicks;
        long all = Arrays.stream(ticks).sum() - allTicks;
        idleTicks += idle;
        allTicks += all;
        return all > 0 ? (double) (all - idle) / all : UNKNOWN;
    }

    /** The first line sums all processors. The result is empty on a system without such a file. */
    private long[] readTicks() {
        try (BufferedReader reader = Files.newBufferedReader(stat)) {
            return reader.lines()
                    .limit(1)
                    .flatMap(line -> Arrays.stream(line.split(" +", -1)))
                    .skip(1)
                    .limit(COLUMNS)
                    .mapToLong(Long::parseLong)
                    .toArray();
        } catch (IOException | UncheckedIOException | NumberFormatException unreadable) {
            return new long[0];
        }
    }
}
