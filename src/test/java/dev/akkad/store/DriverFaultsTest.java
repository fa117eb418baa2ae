package dev.akkad.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Slow;
import dev.akkad.store.journal.Journals;
import dev.akkad.store.journal.LevelJournal;
import dev.akkad.store.level.Directories;
import dev.akkad.store.level.LevelDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Where the drivers, left to themselves, lose data or refuse healthy data. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Slow
final class DriverFaultsTest {
    @TempDir
    Path root;

    @Test
    void namesDoNotDependOnTheLocale() throws IOException {
        Locale before = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("fa-IR"));
        try (OpenDirectory open = new OpenDirectory(root, Fixtures.settings(LevelDriver.JAVA))) {
            open.append(100, 0);
            open.put(20, 10_000);
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, before);
        }
        try (Stream<Path> files = Files.walk(root)) {
            assertThat(files).allMatch(file -> root.relativize(file).toString().matches("\\p{ASCII}*"));
        }
    }

    @BothDrivers
    void formerSegmentsAreNeitherOpenNorMapped(LevelDriver driver) throws IOException {
        try (LevelJournal journal = Journals.open(root, driver)) {
            Journals.fillSegments(journal, 3);
            Journals.dropAll(journal);
            assertThat(heldFiles()).isNotEmpty();
        }
        assertThat(heldFiles()).isEmpty();
    }

    private List<String> heldFiles() throws IOException {
        List<String> held = new ArrayList<>(Files.readAllLines(Path.of("/proc/self/maps")));
        for (Path descriptor : Directories.list(Path.of("/proc/self/fd"))) {
            try {
                held.add(Files.readSymbolicLink(descriptor).toString());
            } catch (NoSuchFileException e) {
                // The descriptor of the listing itself.
            }
        }
        return held.stream().filter(file -> file.contains(root.toString())).toList();
    }

    /** The Java driver keeps a segment on the heap. */
    @Test
    @Group.Units
    void aSmallHeapHoldsTheJavaDriversMemtables() throws Exception {
        assertThat(appendInProcess(LevelDriver.JAVA, "plain", 400)).isEqualTo("400 records");
    }

    @Test
    void aPathMayHoldEmoji() throws Exception {
        assertThat(appendInProcess(LevelDriver.AUTO, "emoji", 1)).isEqualTo("1 records");
    }

    private String appendInProcess(LevelDriver driver, String name, int records)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(Fixtures.java(
                "-Xmx32m", Appender.class.getName(), root.toString(), driver.name(), name, String.valueOf(records)));
        builder.environment().put("LC_ALL", "C.UTF-8");
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        assertThat(process.waitFor()).isZero();
        return said;
    }

    static final class Appender {
        private Appender() {}

        public static void main(String[] arguments) throws IOException {
            Path path = Path.of(arguments[0], arguments[2].replace("emoji", Character.toString(0x1F5C4)));
            DataDir.Settings settings = DataDir.Settings.standard().withDriver(LevelDriver.valueOf(arguments[1]));
            try (OpenDirectory open = new OpenDirectory(path, settings)) {
                for (int i = Integer.parseInt(arguments[3]); i > 0; i--) {
                    open.append(100_000, 0);
                }
            }
            try (OpenDirectory open = new OpenDirectory(path, settings)) {
                System.out.println(open.journal.lastSequence() + " records");
            }
        }
    }
}
