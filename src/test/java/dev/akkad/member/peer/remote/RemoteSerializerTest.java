package dev.akkad.member.peer.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import com.typesafe.config.ConfigFactory;
import dev.akkad.Damage;
import dev.akkad.base.Bytes;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class RemoteSerializerTest {
    private static final ActorTestKit KIT = ActorTestKit.create("serializer", ConfigFactory.defaultReference());
    private static final Serialization AKKA = SerializationExtension.get(Adapter.toClassic(KIT.system()));
    private static final ReportEnvelope FRAME = new ReportEnvelope(-2, 1, Bytes.utf8("bc"));
    private static final String FRAME_BYTES = "01"
            + "fffffffffffffffe"
            + "0000000000000001"
            + "0000000000000003"
            + "0000000000000009"
            + "000003e8"
            + "000001f4"
            + "0003683a31"
            + "6263";

    private final RemoteSerializer serializer = (RemoteSerializer) AKKA.findSerializerFor(FRAME);

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    @Test
    void theFrameOfAnEarlierReleaseIsRead() throws Exception {
        assertThat(serializer.fromBinary(HexFormat.of().parseHex(FRAME_BYTES), "f"))
                .isEqualTo(FRAME);
    }

    @Test
    void bothFormsOfWritingAreTheSame() {
        ByteBuffer buffer = ByteBuffer.allocate(1024);

        serializer.toBinary(FRAME, buffer);

        assertThat(Arrays.copyOf(buffer.array(), buffer.position())).isEqualTo(serializer.toBinary(FRAME));
    }

    @Test
    void probesComeBack() throws Exception {
        for (ClusterProbe probe : new ClusterProbe[] {
            new ClusterProbe.Question(7, -1, "[::1]:2380", 99),
            new ClusterProbe.Answer(7, 2, true, false, -5),
            new ClusterProbe.Answer(7, 2, false, true, Long.MAX_VALUE)
        }) {
            assertThat(AKKA.findSerializerFor(probe)).isSameAs(serializer);
            assertThat(serializer.fromBinary(serializer.toBinary(probe), serializer.manifest(probe)))
                    .isEqualTo(probe);
            damage(probe);
        }
    }

    @Test
    void reportsComeBack() throws Exception {
        ReportEnvelope envelope = new ReportEnvelope(7, -1, Bytes.utf8("abc"));

        assertThat(AKKA.findSerializerFor(envelope)).isSameAs(serializer);
        assertThat(serializer.fromBinary(serializer.toBinary(envelope), serializer.manifest(envelope)))
                .isEqualTo(envelope);
        damage(envelope);
    }

    @Test
    void truncatedOrUnknownInputIsRefused() {
        byte[] whole = HexFormat.of().parseHex(FRAME_BYTES);
        for (int length = 0; length < whole.length - 2; length++) {
            byte[] piece = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> serializer.fromBinary(piece, "f")).isInstanceOf(NotSerializableException.class);
        }
        assertThatThrownBy(() -> serializer.fromBinary(whole, "x")).isInstanceOf(NotSerializableException.class);
        byte[] newer = whole.clone();
        newer[0] = 2;
        assertThatThrownBy(() -> serializer.fromBinary(newer, "f"))
                .isInstanceOf(NotSerializableException.class)
                .hasMessageContaining("format 2 (expected: 1)");
    }

    @Test
    void damagedFrames() {
        Damage.check(
                List.of(HexFormat.of().parseHex(FRAME_BYTES)),
                input -> serializer.fromBinary(input, "f"),
                NotSerializableException.class);
    }

    private void damage(Object message) {
        Damage.check(
                List.of(serializer.toBinary(message)),
                input -> serializer.fromBinary(input, serializer.manifest(message)),
                NotSerializableException.class);
    }
}
