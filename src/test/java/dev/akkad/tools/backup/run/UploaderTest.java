package dev.akkad.tools.backup.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.backup.Name;
import dev.akkad.tools.backup.Origin;
import dev.akkad.tools.backup.Repository;
import dev.akkad.tools.backup.TestWorkspace;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import dev.akkad.tools.daemon.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UploaderTest {
    private final Backlog backlog = new Backlog(1, Duration.ofHours(1));

    @TempDir
    private Path root;

    @Test
    void continuesAfterTheObjectsOfAnotherProgram() throws Exception {
        repository().append(1, new Origin(0, Lineage.UNKNOWN), changes("a", 2, 3));
        repository().append(1, new Origin(0, Lineage.UNKNOWN), changes("a", 4, 4));

        assertThat(upload(changes("a", 2, 6))).isEmpty();

        assertThat(repository().changes(Name.changes(1, 5))).isEqualTo(changes("a", 5, 6));
        assertThat(backlog.stored()).isEqualTo(6);
    }

    @Test
    void appendsNothingToAnotherHistory() throws Exception {
        repository().append(1, new Origin(0, Lineage.UNKNOWN), changes("restored", 2, 9));

        assertThat(upload(changes("a", 2, 6))).first().asString().endsWith("a different revision 2");

        assertThat(repository().catalog().all()).containsExactly(Name.changes(1, 2));
        assertThat(backlog.awaitStored(2)).isFalse();
    }

    /** Returns the log. */
    private List<String> upload(List<Change> changes) throws Exception {
        TestWorkspace workspace = new TestWorkspace(root);
        backlog.add(changes);
        backlog.end(Backlog.End.STOPPED);
        new Uploader(
                        repository(),
                        new Recorder.Recording(
                                1, new Anchor(new Origin(0, Lineage.UNKNOWN), changes.get(0)), null, backlog),
                        new Task("upload", Duration.ZERO, 2, workspace),
                        () -> {})
                .run();
        return workspace.lines();
    }

    private Repository repository() {
        return new Repository(new DirectoryStorage(root));
    }

    private static List<Change> changes(String key, long first, long last) {
        Event event = Event.newBuilder()
                .setKv(KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build();
        return LongStream.rangeClosed(first, last)
                .mapToObj(revision -> Change.newBuilder()
                        .setRevision(revision)
                        .addEvents(event)
                        .build())
                .toList();
    }
}
