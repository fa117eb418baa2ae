package dev.akkad.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.machine.mvcc.Revision;
import dev.akkad.machine.mvcc.RevisionCodec;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.daemon.ScratchFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class HeadsTest {
    @ParameterizedTest
    @ValueSource(longs = {0, 1000, 1 << 20})
    void findsTheSameSupersededRecordsInAnyAmountOfMemory(long memoryBytes, @TempDir Path directory)
            throws IOException {
        List<Integer> keys = new Random(1).ints(200, 0, 40).boxed().toList();
        try (Heads heads = new Heads(new ScratchFile(directory), memoryBytes)) {
            for (int i = 0; i < keys.size(); i++) {
                KeyValue kv = KeyValue.newBuilder()
                        .setKey(ByteString.copyFromUtf8("k" + keys.get(i)))
                        .setVersion(Collections.frequency(keys.subList(0, i + 1), keys.get(i)))
                        .build();
                heads.add(RevisionCodec.encode(new Revision(i, 0)).unsafeArray(), kv.toByteArray(), i);
            }

            assertThat(heads.superseded(0, 149).stream().toArray())
                    .isEqualTo(IntStream.range(0, 150)
                            .filter(i -> keys.subList(i + 1, 150).contains(keys.get(i)))
                            .toArray());
            assertThat(directory).as("a scratch file has no name").isEmptyDirectory();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 2, 3, true", "2, 1, 3, false", "1, 3, 2, false", "-1, -1, -1, false"})
    void onlyAscendingPositionsAreInFileOrder(long a, long b, long c, boolean expected, @TempDir Path directory)
            throws IOException {
        try (Heads heads = new Heads(new ScratchFile(directory), 0)) {
            for (long position : List.of(a, b, c)) {
                heads.add(RevisionCodec.encode(new Revision(heads.count(), 0)).unsafeArray(), new byte[0], position);
            }

            assertThat(heads.areInFileOrder()).isEqualTo(expected);
        }
    }
}
