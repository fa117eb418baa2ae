package dev.akkad.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.cli.session.Io;
import dev.akkad.member.MemberIds;
import dev.akkad.store.DataDir;
import dev.akkad.store.directory.Identity;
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
    private static final Order RESTORE = new Order(50, "a-0", Order.Source.BACKUP, false, 0, 0);
    private static final Order ELSEWHERE = new Order(50, "a-1", Order.Source.SURVIVOR, false, 0, 0);

    private final ClusterState state = new ClusterState(Map.of());

    @TempDir
    Path directory;

    private Volume volume() {
        return new Volume(directory.resolve("data"));
    }

    private Preparation.Next next() throws IOException {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
        PodLog log = new PodLog(new Io(InputStream.nullInputStream(), nowhere, nowhere, false));
        return new Preparation(volume(), "a-0", "uid", log).next(state);
    }

    private static void found(Path data, long member) throws IOException {
        try (DataDir opened = DataDir.open(data)) {
            opened.found(new Identity(1, member, "a-0"));
        }
    }

    @Test
    void anEmptyVolumeWaitsUntilItIsAdmittedAndThenBelongsToTheEpoch() throws IOException {
        state.begin(ELSEWHERE);
        assertThat(next()).isEqualTo(Preparation.Next.WAIT);
        assertThat(state.isEmpty("a-0", "uid")).isTrue();

        state.admit(new Pod("a-0", "uid", false, true, false, false, false));
        assertThat(next()).isEqualTo(Preparation.Next.START);

        found(volume().data(), MEMBER);
        assertThat(next()).isEqualTo(Preparation.Next.START);
        assertThat(volume().memberId()).isEqualTo(MEMBER);
    }

    @Test
    void dataStayUntilTheRecoveryHasSucceededAndThenNeverStartAgain() throws IOException {
        found(volume().data(), MEMBER);
        assertThat(next()).isEqualTo(Preparation.Next.START);

        state.place(ELSEWHERE);
        state.setStopping(List.of());
        assertThat(next()).isEqualTo(Preparation.Next.WAIT);
        assertThat(volume().hasData()).isTrue();

        state.begin(ELSEWHERE);
        assertThat(next()).isEqualTo(Preparation.Next.WAIT);
        assertThat(volume().hasData()).isFalse();
        assertThat(new Volume(directory.resolve("data.before-50")).memberId()).isEqualTo(MEMBER);
    }

    @Test
    void dataStartAlsoWhenTheStateWasLost() throws IOException {
        found(volume().data(), MEMBER);
        Volume.setEpoch(volume().data(), 50);

        assertThat(next()).isEqualTo(Preparation.Next.START);
    }

    @Test
    void onlyTheDataOfTheRemovedMemberAreSetAside() throws IOException {
        found(volume().data(), MEMBER);
        recordMembers(Map.of("a-0", MEMBER + 1), Map.of("a-0", MEMBER));
        assertThat(next()).isEqualTo(Preparation.Next.START);

        recordMembers(Map.of("a-0", MEMBER), Map.of());
        assertThat(next()).isEqualTo(Preparation.Next.WAIT);
        assertThat(new Volume(directory.resolve("data.removed")).memberId()).isEqualTo(MEMBER);
    }

    @Test
    void aVolumeThatReturnsEndsARestoreThatNobodyAskedFor() throws IOException {
        state.place(new Order(50, "a-1", Order.Source.BACKUP, true, 0, 0));
        found(volume().data(), MEMBER);

        assertThat(next()).isEqualTo(Preparation.Next.START);
        assertThat(state.order()).isEmpty();
        assertThat(state.hasRun()).isTrue();
    }

    @Test
    void aMemberThatHasRejoinedWithoutItsInitContainerKeepsItsData() throws IOException {
        long joiner = MemberIds.addedByAutopilot(List.of("http://a-0:2380"), 1);
        found(volume().data(), joiner);
        state.begin(ELSEWHERE);
        recordMembers(Map.of(), Map.of("a-0", joiner));

        assertThat(next()).isEqualTo(Preparation.Next.START);
        assertThat(volume().epoch()).isEqualTo(ELSEWHERE.epoch());
    }

    private void recordMembers(Map<String, Long> before, Map<String, Long> after) {
        state.recordServing(1, 1, before, Instant.EPOCH);
        state.recordServing(1, 1, after, Instant.EPOCH);
    }

    @Test
    void whatASeedHasBuiltIsUsedOnlyOnceItsEpochHasBegun() throws IOException {
        found(volume().data(), MEMBER);
        state.place(RESTORE);
        assertThat(next()).as("the others may still run").isEqualTo(Preparation.Next.WAIT);
        state.setStopping(List.of());
        assertThat(next()).isEqualTo(Preparation.Next.SEED);
        Path built = volume().newNext();
        found(built, MEMBER + 1);
        Volume.setEpoch(built, RESTORE.epoch());

        state.dropOrder();
        assertThat(next()).isEqualTo(Preparation.Next.START);
        assertThat(volume().memberId()).isEqualTo(MEMBER);

        state.begin(RESTORE);
        assertThat(next()).isEqualTo(Preparation.Next.START);
        assertThat(volume().memberId()).isEqualTo(MEMBER + 1);
        assertThat(new Volume(directory.resolve("data.before-50")).memberId()).isEqualTo(MEMBER);
    }
}
