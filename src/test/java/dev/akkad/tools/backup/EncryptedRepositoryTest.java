package dev.akkad.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.wire.pb.backuppb.Change;
import dev.akkad.machine.wire.pb.mvccpb.Event;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.store.level.DamagedException;
import dev.akkad.tools.backup.encryption.Identities;
import dev.akkad.tools.backup.encryption.Recipients;
import dev.akkad.tools.backup.storage.DirectoryStorage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EncryptedRepositoryTest {
    private static final Origin ORIGIN = new Origin(7, Lineage.of(8, 0));
    private static final Name NAME = Name.changes(1, 2);
    private static final int SEALED_CHUNK_BYTES = (1 << 16) + 16;

    @TempDir
    private Path root;

    private Key key;
    private Repository writer;
    private Repository reader;

    @BeforeEach
    void open() throws IOException {
        key = Key.in(root, "first");
        writer = new Repository(new DirectoryStorage(root), Recipients.of(List.of(key.recipient())), Identities.NONE);
        reader = readerWith(key.identity());
    }

    private Repository readerWith(Path identity) throws IOException {
        return new Repository(new DirectoryStorage(root), Recipients.NONE, Identities.in(List.of(identity)));
    }

    @Test
    void noChangedByteAndNoTruncationYieldsChanges() throws IOException {
        List<Change> changes = List.of(change(2, ByteString.copyFromUtf8("secret")));
        writer.append(1, ORIGIN, changes);
        assertThat(reader.changes(NAME)).isEqualTo(changes);
        Path file = root.resolve(NAME.toString());
        byte[] intact = Files.readAllBytes(file);
        for (int at = 0; at < intact.length; at++) {
            byte[] flipped = intact.clone();
            flipped[at] ^= 0x10;
            for (byte[] bytes : List.of(flipped, Arrays.copyOf(intact, at))) {
                Files.write(file, bytes);
                assertThatThrownBy(() -> reader.changes(NAME), "byte %d of %d", at, bytes.length)
                        .isInstanceOf(IOException.class)
                        .hasMessageStartingWith(NAME + " is ");
            }
        }
    }

    @Test
    void anObjectThatEndsWithAWholeChunkIsNotTakenForComplete() throws IOException {
        byte[] value = new byte[5_000_000];
        new Random(1).nextBytes(value);
        List<Change> changes = List.of(change(2, ByteString.copyFrom(value)));
        writer.append(1, ORIGIN, changes);
        assertThat(reader.changes(NAME)).isEqualTo(changes);
        Path file = root.resolve(NAME.toString());
        String text = Files.readString(file, StandardCharsets.ISO_8859_1);
        int payload = text.indexOf('\n', text.indexOf("\n--- ") + 1) + 1 + 16;

        Files.writeString(file, text.substring(0, payload + 60 * SEALED_CHUNK_BYTES), StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> reader.changes(NAME)).isInstanceOf(DamagedException.class);
    }

    @Test
    void aMissingOrWrongKeyIsNoDamage() throws IOException {
        writer.append(1, ORIGIN, List.of(change(2, ByteString.EMPTY)));
        Repository other = readerWith(Key.in(root, "other").identity());

        assertThatThrownBy(() -> writer.changes(NAME))
                .isNotInstanceOf(DamagedException.class)
                .hasMessageEndingWith("pass its private key with --identity");
        assertThatThrownBy(() -> other.changes(NAME))
                .isNotInstanceOf(DamagedException.class)
                .hasMessageEndingWith("no key of --identity fits");
    }

    @Test
    void theWriterComparesRevisionsThatItCannotRead() throws IOException {
        Change stored = change(2, ByteString.copyFromUtf8("a"));
        writer.append(1, ORIGIN, List.of(stored));

        assertThat(writer.header(NAME).getContentSha256()).isEmpty();
        assertThat(writer.comparison(NAME).accepts(stored.getEventsList())).isTrue();
        assertThat(writer.comparison(NAME)
                        .accepts(change(2, ByteString.copyFromUtf8("b")).getEventsList()))
                .isFalse();
    }

    @Test
    void anIdentityIsReadAsEditorsSaveItAndNeverOverwritten() throws IOException {
        writer.append(1, ORIGIN, List.of(change(2, ByteString.EMPTY)));
        String text = Files.readString(key.identity());
        Path saved = Files.writeString(root.resolve("saved.txt"), "\uFEFF" + text.replace("\n", " \r\n\r\n"));

        assertThat(readerWith(saved).changes(NAME)).hasSize(1);
        assertThat(Tools.akkadutl("backup", "keygen", key.identity()).exit()).isEqualTo(1);
        assertThat(key.identity()).hasContent(text);
        assertThatThrownBy(() -> Recipients.of(text.lines().skip(1).toList()))
                .hasMessageContaining("that is a private key")
                .hasMessageNotContaining("AGE-SECRET");
    }

    private static Change change(long revision, ByteString value) {
        return Change.newBuilder()
                .setRevision(revision)
                .addEvents(Event.newBuilder().setKv(KeyValue.newBuilder().setValue(value)))
                .build();
    }
}
