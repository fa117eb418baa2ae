package dev.akkad.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.cluster.SystemCalls;
import dev.akkad.store.TracedDisk.Entry;
import dev.akkad.store.TracedDisk.Tail;
import dev.akkad.store.TracedNames.Change;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Cuts the power before every sync of a traced command, and at its end, and has what is left checked. Then, for each
 * kind of sync, it kills the process there or cuts the power, and does the same to the recovery.
 */
final class PowerCuts {
    private static final Pattern PROMISE = Pattern.compile("promise (\\w+) (\\d+).*");

    /** Opens what a power cut has left below the root, and asserts that the promises were kept. */
    @FunctionalInterface
    interface Check {
        void of(Map<String, Long> promises) throws IOException;
    }

    /** A point from which a recovery starts. */
    private record Crash(TracedDisk disk, Map<String, Long> promises, String where) {}

    private final Path root;
    private final TracedProcess process;
    private final Check check;
    private final Random random = new Random(20);
    private final Set<List<Integer>> checked = new HashSet<>();
    private final Map<String, Crash> crashes = new LinkedHashMap<>();

    PowerCuts(Path root, TracedProcess process, Check check) throws IOException {
        this.root = Files.createDirectories(root);
        this.process = process;
        this.check = check;
    }

    /** In the traced process: what was acknowledged, and so must outlast a power cut from now on. */
    static void promise(String what, long number) {
        System.out.println("promise " + what + " " + number);
    }

    /** Runs a command on what is below the root now. Returns its calls on files there. */
    List<SystemCalls.Call> during(List<String> command) throws IOException {
        TracedDisk disk = TracedDisk.of(root, process);
        return replay(command, new Crash(disk, Map.of(), "the first run"), true).stream()
                .filter(call -> call.arguments().contains(root.toString()))
                .toList();
    }

    /** Runs a command after each kind of crash that {@link #during} has met. */
    void duringRecovery(List<String> command) throws IOException {
        assertThat(crashes).isNotEmpty();
        for (Crash crash : crashes.values()) {
            SortedMap<Path, Entry> torn = crash.disk.cut(change -> random.nextBoolean(), () -> Tail.TORN, random);
            TracedDisk.restore(root, crash.disk.visible());
            replay(command, new Crash(crash.disk, crash.promises, "the start after a kill " + crash.where), false);
            TracedDisk.restore(root, torn);
            TracedDisk disk = TracedDisk.of(root, process);
            replay(command, new Crash(disk, crash.promises, "the start after a power cut " + crash.where), false);
        }
    }

    private List<SystemCalls.Call> replay(List<String> command, Crash from, boolean isFirst) throws IOException {
        List<SystemCalls.Call> calls;
        try {
            calls = process.run(command);
        } catch (AssertionError e) {
            throw new AssertionError(from.where + " failed", e);
        }
        SortedMap<Path, Entry> real = TracedDisk.read(root);
        TracedDisk disk = from.disk;
        Map<String, Long> promises = new HashMap<>(from.promises);
        String renamed = "";
        for (SystemCalls.Call call : calls) {
            Matcher promise = PROMISE.matcher(call.descriptor().startsWith("1<") ? call.data() : "");
            if (promise.matches()) {
                promises.put(promise.group(1), Long.valueOf(promise.group(2)));
            }
            disk.begin(call);
            renamed = call.name().startsWith("rename") ? call.data() : renamed;
            if (TracedDisk.isSync(call)) {
                String where = "before " + call.name() + " of " + call.file();
                if (isFirst || !isDriversOwn(call)) {
                    cut(disk, promises, isFirst, where + " in " + from.where);
                }
                if (isFirst) {
                    // The last of its kind has the most to lose.
                    crashes.put(kind(renamed, call), new Crash(disk.killed(), Map.copyOf(promises), where));
                }
                renamed = "";
                disk.finish(call);
            }
        }
        assertThat(describe(disk.visible()))
                .as("the model follows the real files")
                .isEqualTo(describe(real));
        cut(disk, promises, true, "after " + from.where);
        return calls;
    }

    /** Creating a LevelDB takes many syncs, and is the same in every run. */
    private static boolean isDriversOwn(SystemCalls.Call sync) {
        return sync.file().matches(".*(MANIFEST|CURRENT|dbtmp).*");
    }

    private static String kind(String renamed, SystemCalls.Call sync) {
        return isDriversOwn(sync) ? "" : (renamed + " " + sync.name() + " " + sync.file()).replaceAll("\\d+", "");
    }

    private void cut(TracedDisk disk, Map<String, Long> promises, boolean isThorough, String where) throws IOException {
        List<SortedMap<Path, Entry>> images = new ArrayList<>(List.of(
                disk.cut(Change::isDeletion, () -> Tail.LOST, random),
                disk.cut(change -> random.nextBoolean(), () -> Tail.values()[random.nextInt(5)], random)));
        if (isThorough) {
            images.add(disk.cut(change -> false, () -> Tail.LOST, random));
            images.add(disk.cut(change -> false, () -> Tail.WHOLE, random));
            for (Tail tail : Tail.values()) {
                images.add(disk.cut(change -> true, () -> tail, random));
            }
        }
        for (SortedMap<Path, Entry> image : images) {
            if (checked.add(
                    List.of(describe(image).hashCode(), promises.toString().hashCode()))) {
                TracedDisk.restore(root, image);
                try {
                    check.of(promises);
                } catch (IOException | RuntimeException | AssertionError e) {
                    throw new AssertionError(
                            "power cut %s; promised: %s; left:%n%s".formatted(where, promises, describe(image)), e);
                }
            }
        }
    }

    private String describe(SortedMap<Path, Entry> image) {
        StringBuilder text = new StringBuilder();
        image.forEach((path, entry) -> {
            text.append(root.relativize(path));
            if (entry.bytes() != null) {
                CRC32 crc = new CRC32(); // many times as fast as hashCode, for images of tens of megabytes
                crc.update(entry.bytes().unsafeArray());
                text.append(": %d bytes, %x".formatted(entry.bytes().length(), crc.getValue()));
            }
            text.append(entry.target() == null ? "\n" : " -> " + entry.target() + "\n");
        });
        return text.toString();
    }
}
