package dev.akkad.member.membership.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.akkad.member.runtime.settings.AutopilotSettings;
import dev.akkad.member.runtime.system.SystemClock;
import dev.akkad.store.DataDir;
import dev.akkad.store.Fixtures;
import dev.akkad.store.directory.Identity;
import dev.akkad.store.directory.RebuildFiles;
import dev.akkad.store.level.LevelDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PilotTest {
    @TempDir
    Path temp;

    /** A process whose peers never answer. */
    private static final class Alone extends RebuildFiles implements JoinFiles, Pilot.Host {
        final Queue<Pilot.Task> tasks = new ArrayDeque<>();
        final List<String> steps = new ArrayList<>();

        Alone(Path directory) {
            super(directory);
        }

        void runSome() throws IOException {
            for (int i = 0; i < 10 && !tasks.isEmpty(); i++) {
                tasks.remove().run();
            }
        }

        @Override
        public void later(Duration delay, Pilot.Task task) {
            tasks.add(task);
        }

        @Override
        public JoinTransport listen(JoinHandler handler) {
            steps.add("listen");
            return (request, reply) -> reply.accept(Optional.empty());
        }

        @Override
        public void stopListening() {
            steps.add("stop listening");
        }

        @Override
        public void startMember(Map<String, Long> nonces) {
            steps.add("start");
        }

        @Override
        public void stopMember(Pilot.Task then) {
            steps.add("stop");
        }

        @Override
        public void exitAsRemoved() {
            steps.add("exit");
        }

        @Override
        public void assign(Optional<Identity> member) {
            steps.add("assign");
        }

        @Override
        public boolean hasLog() {
            return true;
        }

        @Override
        public boolean isFounded() {
            return true;
        }

        @Override
        public void requireUsable() {}

        @Override
        public long spareBytes() {
            return 0;
        }

        @Override
        public void checkSupersession() {}

        @Override
        public String quotedPath() {
            return "";
        }
    }

    private Path founded(String name) throws IOException {
        try (DataDir dir = DataDir.open(temp.resolve(name), Fixtures.settings(LevelDriver.JAVA))) {
            dir.found(new Identity(1, 2, "a"));
        }
        return temp.resolve(name);
    }

    private static Pilot start(Alone process, boolean isForced) throws IOException {
        List<String> urls = List.of("http://127.0.0.1:1");
        AutopilotSettings autopilot = new AutopilotSettings(
                true,
                1,
                Map.of("a", urls, "b", List.of("http://127.0.0.1:2")),
                Duration.ZERO,
                0,
                urls,
                AutopilotSettings.GRACE,
                Optional.empty(),
                false);
        Pilot.Flags flags = new Pilot.Flags("a", 1, false, isForced, autopilot);
        Pilot pilot = new Pilot(flags, process, process, new SystemClock(), new SplittableRandom(1));
        pilot.start();
        return pilot;
    }

    /** The mark stays, because the forcing may yet be refused. */
    @Test
    void aForcingStartsOnDataThatWereFoundDamaged() throws IOException {
        Alone process = new Alone(founded("data"));
        process.mark("damaged", 1);

        start(process, /* isForced= */ true);

        assertThat(process.steps).containsExactly("start");
        assertThat(process.isMarked()).isTrue();
    }

    @Test
    void aSettingThatWasLeftBehindPreventsNoRebuild() throws IOException {
        Alone process = new Alone(founded("data"));
        Pilot pilot = start(process, /* isForced= */ true);
        assertThatIOException().isThrownBy(() -> pilot.onDamaged("a bad block", 1));

        pilot.onReady();
        pilot.onDamaged("a bad block", 1);

        assertThat(process.steps).containsExactly("start", "stop");
    }

    /** Otherwise the leader's answer would have the restored files set aside as the damaged ones. */
    @Test
    void whatWasDecidedAboutDamagedFilesDoesNotApplyToThoseThatReplaceThem() throws IOException {
        Path data = founded("data");
        Alone process = new Alone(data);
        process.mark("damaged", 1);
        start(process, /* isForced= */ false);
        process.runSome();
        assertThat(process.steps).containsExactly("listen");

        Files.move(data.resolve("member"), temp.resolve("old"));
        Files.move(founded("restored").resolve("member"), data.resolve("member"));
        process.runSome();

        assertThat(process.steps).containsExactly("listen", "stop listening", "start");
    }
}
