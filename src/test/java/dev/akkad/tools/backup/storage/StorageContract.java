package dev.akkad.tools.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What every {@link Storage} promises. */
abstract class StorageContract {
    /** More than two parts of an upload. */
    static final int LARGE = 17 << 20;

    /** Empty, for each test. */
    abstract Storage storage();

    static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, LARGE})
    void anObjectIsWrittenOnce(int length) throws IOException {
        byte[] bytes = random(length);

        assertThat(storage().create("1/a", out -> out.write(bytes))).isTrue();
        assertThat(storage().create("1/a", out -> out.write(new byte[length + 1])))
                .isFalse();

        assertThat(storage().list()).isEqualTo(Map.of("1/a", (long) length));
        assertThat(storage().head("1/a", 10)).isEqualTo(Arrays.copyOf(bytes, Math.min(length, 10)));
        try (InputStream in = storage().open("1/a")) {
            assertThat(Arrays.mismatch(in.readAllBytes(), bytes)).isEqualTo(-1);
        }
    }

    @Test
    void aDeletedObjectIsMissing() throws IOException {
        storage().create("1/a", out -> out.write(1));

        storage().delete("1/a");
        storage().delete("1/a");

        assertThatThrownBy(() -> storage().open("1/a")).isInstanceOf(NoSuchFileException.class);
        assertThatThrownBy(() -> storage().head("1/a", 1)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void anUnfinishedUploadIsInvisibleAndIsAbortedOnlyWhenStale() throws IOException {
        assertThat(uploadWhileAborting("1/fresh", Instant.now().minusSeconds(600)))
                .isTrue();
        assertThatThrownBy(() -> uploadWhileAborting("1/stale", Instant.now().plusSeconds(600)))
                .isInstanceOf(IOException.class);

        assertThat(storage().list()).containsOnlyKeys("1/fresh");
    }

    private boolean uploadWhileAborting(String name, Instant idleSince) throws IOException {
        Map<String, Long> before = storage().list();
        return storage().create(name, out -> {
            out.write(new byte[LARGE]);
            assertThat(storage().list()).isEqualTo(before);
            storage().abortUploads(idleSince, name::equals);
        });
    }
}
