package dev.akkad.tools.cli.utl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.tools.backup.Replay;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import dev.akkad.tools.daemon.CommandWorkspace;
import dev.akkad.tools.session.Io;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecoveryClaimTest {
    @Test
    void onlyOneMemberIsRecoveredUnlessTheOperatorGivesThatOneUp(@TempDir Path target) throws Exception {
        Repository repository = new Repository(new DirectoryStorage(target));
        Replay replay = new Replay(
                repository,
                repository.catalog(),
                new CommandWorkspace(new Io(System.in, System.out, System.err, false), target, () -> ""));

        RecoveryClaim.make(replay, "n1", "");
        RecoveryClaim.make(replay, "n1", "");
        assertThatThrownBy(() -> RecoveryClaim.make(replay, "n2", "")).hasMessageContaining("recovered on n1");

        RecoveryClaim.make(replay, "n2", "n1");
        assertThatThrownBy(() -> RecoveryClaim.make(replay, "n3", "n1")).hasMessageContaining("recovered on n2");
        assertThat(repository.catalog().all()).isEmpty();
    }
}
