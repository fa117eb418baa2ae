package dev.akkad.member.runtime.system;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;

/** What Linux's scheduler has counted for the calling thread. Java tells only how long a thread ran. */
final class ThreadTimes {
    /** It holds three numbers: the nanoseconds on a processor, those in a run queue, and the number of turns. */
    static final String SCHEDSTAT = "/proc/thread-self/schedstat";

    private static final int BYTES_MAX = 64;

    private ThreadTimes() {}

    /** The sum of the two times in {@code file}, or 0 on a system without it. */
    static long busyNanos(String file) {
        try (InputStream in = new FileInputStream(file)) {
            String[] numbers = new String(in.readNBytes(BYTES_MAX), US_ASCII).split(" ", -1);
            return numbers.length < 3 ? 0 : Long.parseLong(numbers[0]) + Long.parseLong(numbers[1]);
        } catch (IOException | NumberFormatException unreadable) {
            return 0;
        }
    }
}
