package dev.akkad.tools.kubernetes;

import static dev.akkad.tools.kubernetes.Examples.NOW;
import static dev.akkad.tools.kubernetes.Examples.OURS;
import static dev.akkad.tools.kubernetes.Examples.at;
import static dev.akkad.tools.kubernetes.Examples.bootstrap;
import static dev.akkad.tools.kubernetes.Examples.data;
import static dev.akkad.tools.kubernetes.Examples.pod;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
import dev.akkad.tools.session.Io;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PreparationTest {
    private static final long MEMBER = 7;
    private static final Bootstrap RESTORE = bootstrap("a-0", Bootstrap.Source.BACKUP);
    private static final Bootstrap ELSEWHERE = bootstrap("a-1", Bootstrap.Source.SURVIVOR);

    private enum Next {
        START,
        WAIT,
        BOOTSTRAP
    }

    private Peers.Presence others = Peers.Presence.NONE;
    private final ClusterState state = new ClusterState(Map.of(), "uid");

    @TempDir
    Path directory;

    private Volume volume() {
        return new Volume(directory.resolve("data"));
    }

    private Next next() throws IOException {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        PodLog log = new PodLog(new Io(InputStream.nullInputStream(), nowhere, nowhere, false));
        Preparation preparation = new Preparation(volume(), new StartRule.Candidate("a-0", "uid", "a-0.a"), log);
        Report report =
                preparation.next(new StartRule(state, new Scale("a", 3, 0), Map.of(), others, () -> BackupView.NONE));
        if (!report.isWaiting()) {
            return Next.START;
        }
        return preparation.isToBootstrap(state) ? Next.BOOTSTRAP : Next.WAIT;
    }

    private static void found(Path data, long member) throws IOException {
        try (DataDir opened = DataDir.open(data)) {
            opened.found(new Identity(1, member, "a-0"));
        }
    }

    @Test
    void anEmptyVolumeWaitsUntilItIsAdmittedAndThenBelongsToTheIncarnation() throws IOException {
        state.completeBootstrap(ELSEWHERE, "seed", NOW);
        assertThat(next()).isEqualTo(Next.WAIT);

        state.admit(pod("a-0", "uid", Pod.Phase.PREPARING));
        assertThat(next()).isEqualTo(Next.START);

        found(directory.resolve("data"), MEMBER);
        assertThat(next()).isEqualTo(Next.START);
        assertThat(volume().memberId()).isEqualTo(MEMBER);
    }

    @Test
    void dataStayUntilTheRecoveryHasSucceededAndThenNeverStartAgain() throws IOException {
        found(directory.resolve("data"), MEMBER);
        assertThat(next()).isEqualTo(Next.START);

        state.request(ELSEWHERE, List.of());
        state.setStopping(List.of());
        assertThat(next()).isEqualTo(Next.WAIT);
        assertThat(volume().hasData()).isTrue();

        state.completeBootstrap(ELSEWHERE, "seed", NOW);
        assertThat(next()).isEqualTo(Next.WAIT);
        state.admit(pod("a-0", "uid", Pod.Phase.PREPARING));
        assertThat(next()).as("no cluster serves").isEqualTo(Next.WAIT);
        assertThat(volume().hasData()).isTrue();

        others = Peers.Presence.SERVING;
        assertThat(next()).isEqualTo(Next.START);
        assertThat(volume().hasData()).isFalse();
        assertThat(new Volume(directory.resolve("data.before-50")).memberId()).isEqualTo(MEMBER);
    }

    @Test
    void dataStartAlsoWhenTheStateWasLost() throws IOException {
        found(directory.resolve("data"), MEMBER);
        volume().setIncarnation(50);

        assertThat(next()).isEqualTo(Next.START);
    }

    @Test
    void onlyTheDataOfTheRemovedMemberAreSetAside() throws IOException {
        found(directory.resolve("data"), MEMBER);
        recordMembers(Map.of("a-0", MEMBER + 1), Map.of("a-0", MEMBER));
        assertThat(next()).isEqualTo(Next.START);

        recordMembers(Map.of("a-0", MEMBER), Map.of());
        assertThat(next()).isEqualTo(Next.WAIT);
        assertThat(new Volume(directory.resolve("data.removed")).memberId()).isEqualTo(MEMBER);
    }

    private void recordMembers(Map<String, Long> before, Map<String, Long> after) {
        state.recordServing(at(OURS, 1), before, Instant.EPOCH);
        state.recordServing(at(OURS, 1), after, Instant.EPOCH);
    }

    @Test
    void whatAFounderHasBuiltIsUsedOnlyOnceItsIncarnationHasBegun() throws IOException {
        found(directory.resolve("data"), MEMBER);
        state.request(RESTORE, List.of());
        assertThat(next()).as("the others may still run").isEqualTo(Next.WAIT);
        state.setStopping(List.of());
        assertThat(next()).isEqualTo(Next.BOOTSTRAP);
        Path built = volume().newNext();
        found(built, MEMBER + 1);
        new Volume(built).setIncarnation(RESTORE.incarnation());

        state.cancelBootstrap();
        assertThat(next()).isEqualTo(Next.START);
        assertThat(volume().memberId()).isEqualTo(MEMBER);

        state.completeBootstrap(RESTORE, "seed", NOW);
        assertThat(next()).isEqualTo(Next.START);
        assertThat(volume().memberId()).isEqualTo(MEMBER + 1);
        assertThat(new Volume(directory.resolve("data.before-50")).memberId()).isEqualTo(MEMBER);
    }

    @Test
    void dataThatLieAsideAreReportedAndCanBeBroughtBackTwice() throws IOException {
        found(directory.resolve("data"), MEMBER);
        found(directory.resolve("data.before-9"), MEMBER + 1);
        found(volume().newNext(), MEMBER + 2);
        assertThat(volume().directories())
                .extracting(DataDirectory::name)
                .containsExactlyInAnyOrder("data", "data.before-9");
        assertThatThrownBy(() -> volume().bringBack("data.before-8", 50)).hasMessageContaining("has no data.before-8");

        volume().bringBack("data.before-9", 50);
        volume().bringBack("data.before-9", 50);

        assertThat(volume().memberId()).isEqualTo(MEMBER + 1);
        assertThat(new Volume(directory.resolve("data.before-50")).memberId()).isEqualTo(MEMBER);
    }
}
