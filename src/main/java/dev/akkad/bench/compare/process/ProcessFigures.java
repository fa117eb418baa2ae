package dev.akkad.bench.compare.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a process's CPU time, memory and disk traffic from {@code /proc}. */
public final class ProcessFigures {
    /** USER_HZ: /proc counts in hundredths of a second, whatever the kernel's tick rate. */
    private static final double TICKS_PER_SECOND = 100;

    private static final int USER_TICKS_FIELD = 11;

    private ProcessFigures() {}

    /** User and system time so far, of all threads. */
    public static double processorSeconds(long pid) throws IOException {
        return processorSeconds(read(pid, "stat"));
    }

    public static double processorSeconds(String stat) {
        // The second field, the program's name in parentheses, may hold anything.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        long ticks = Long.parseLong(fields[USER_TICKS_FIELD]) + Long.parseLong(fields[USER_TICKS_FIELD + 1]);
        return ticks / TICKS_PER_SECOND;
    }

    /** The resident set size in MiB. */
    static double residentMebibytes(long pid) throws IOException {
        return residentMebibytes(read(pid, "status"));
    }

    static double residentMebibytes(String status) {
        return field(status, "VmRSS:") / 1024.0;
    }

    /** The resident set without mapped files, such as etcd's database. */
    public static double anonymousMebibytes(long pid) throws IOException {
        return field(read(pid, "status"), "RssAnon:") / 1024.0;
    }

    /** The largest resident set so far. */
    public static double peakMebibytes(long pid) throws IOException {
        return field(read(pid, "status"), "VmHWM:") / 1024.0;
    }

    /** The bytes that the process has caused to be sent to a disk. */
    public static double writtenBytes(long pid) throws IOException {
        return (double) field(read(pid, "io"), "write_bytes:");
    }

    /** The bytes that it has read from a disk, not from the page cache. */
    public static double readBytes(long pid) throws IOException {
        return (double) field(read(pid, "io"), "read_bytes:");
    }

    private static long field(String text, String name) {
        return text.lines()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElse(0);
    }

    private static String read(long pid, String file) throws IOException {
        return Files.readString(Path.of("/proc", Long.toString(pid), file), ISO_8859_1);
    }
}
