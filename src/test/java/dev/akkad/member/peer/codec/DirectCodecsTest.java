package dev.akkad.member.peer.codec;

import static dev.akkad.member.peer.codec.GoldenBytes.bytes;
import static dev.akkad.member.peer.codec.GoldenBytes.hex;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Damage;
import dev.akkad.base.Bytes;
import dev.akkad.base.CompositeBytes;
import dev.akkad.base.LaterField;
import dev.akkad.raft.Message;
import dev.akkad.raft.RaftEvent;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The direct codecs against Jackson, which finds a record's components by itself. */
class DirectCodecsTest {
    private static final int SEEDS = 600;

    /** Jackson writes a longer text in chunks. */
    private static final int UNSPLIT_CHARS_MAX = 3996;

    @Test
    void messagesHaveJacksonsBytes() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            for (PeerMessage message : messages(seed)) {
                Bytes expected = JacksonWriter.encode(PeerMessage.class, message);

                assertThat(PeerCodec.encode(message)).as("seed %d", seed).isEqualTo(expected);
                boolean isQuick = isReadDirectly(message) && !(message instanceof PeerMessage.SnapshotChunk);
                assertThat(PeerCodec.decodeQuickly(expected)).isEqualTo(isQuick ? message : null);
                assertThat(byJackson(expected)).as("seed %d", seed).isEqualTo(message);
                assertThat(directly(expected)).as("seed %d", seed).isEqualTo(isReadDirectly(message) ? message : null);
            }
        }
    }

    private static boolean isReadDirectly(PeerMessage message) {
        if (message instanceof PeerMessage.ReportResponse response) {
            MemberReport report = response.report();
            return Stream.of(
                            report.role(),
                            report.stalls(),
                            report.pageUrl(),
                            report.version(),
                            report.autopilotWait(),
                            report.fullBudget())
                    .allMatch(text -> text.length() <= UNSPLIT_CHARS_MAX);
        }
        return DirectPeerMessages.writes(message)
                || message instanceof PeerMessage.SnapshotChunk chunk
                        && chunk.tokens().isEmpty();
    }

    @Test
    void chunksHaveJacksonsBytes() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            PeerMessage.SnapshotChunk chunk = new RandomRecords(seed).of(PeerMessage.SnapshotChunk.class);

            assertThat(PeerCodec.encodeChunk(chunk).joined())
                    .as("seed %d", seed)
                    .isEqualTo(JacksonWriter.encode(PeerMessage.class, chunk));
        }
    }

    @Test
    void reportsAreReadByJacksonAndWithoutIt() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            PeerMessage.ReportResponse response = new RandomRecords(seed).of(PeerMessage.ReportResponse.class);
            Bytes encoded = PeerCodec.encodeReport(response.report());

            assertThat(directly(encoded))
                    .as("seed %d", seed)
                    .isEqualTo(response)
                    .isEqualTo(byJackson(encoded));
        }
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void aChunkRefersToItsData() {
        byte[] data = new byte[256 * 1024];
        var chunk = new PeerMessage.SnapshotChunk(1, 1, 0, false, 0, Bytes.wrap(data), List.of(), 1, 1);
        List<byte[]> arrays = new ArrayList<>();

        CompositeBytes encoded = PeerCodec.encodeChunk(chunk);

        encoded.writeTo((array, offset, length) -> arrays.add(array), 0, encoded.length());
        assertThat(arrays).filteredOn(array -> array == data).hasSize(1);
        assertThat(encoded.joined()).isEqualTo(PeerCodec.encode(chunk));
    }

    @Test
    void eventsHaveJacksonsBytes() throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<RaftEvent> events = events(seed);
            Bytes expected = JacksonWriter.encode(EventCodec.Envelope.class, new EventCodec.Envelope(1, events));

            assertThat(EventCodec.encode(events)).as("seed %d", seed).isEqualTo(expected);
            assertThat(EventCodec.decodeByJackson(expected)).as("seed %d", seed).isEqualTo(events);
            assertThat(CborReader.read(expected, DirectEvents::read))
                    .as("seed %d", seed)
                    .isEqualTo(events);
        }
    }

    @Test
    void damagedMessagesAreReadAsJacksonReadsThemOrLeftToIt() throws Exception {
        int read = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            for (PeerMessage message : messages(seed)) {
                for (Bytes input : damaged(PeerCodec.encode(message), seed)) {
                    PeerMessage direct = directly(input);
                    if (direct != null) {
                        assertThat(direct).as("seed %d", seed).isEqualTo(byJackson(input));
                        read++;
                    }
                }
            }
        }
        assertThat(read).isGreaterThan(SEEDS);
    }

    @Test
    void damagedEventsAreReadAsJacksonReadsThemOrLeftToIt() throws Exception {
        int read = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            for (Bytes input : damaged(EventCodec.encode(events(seed)), seed)) {
                List<RaftEvent> direct = CborReader.read(input, DirectEvents::read);
                if (direct != null) {
                    assertThat(direct).as("seed %d", seed).isEqualTo(EventCodec.decodeByJackson(input));
                    read++;
                }
            }
        }
        assertThat(read).isGreaterThan(SEEDS);
    }

    @Test
    void fieldsOfALaterReleaseAreSkippedWithoutJackson() throws Exception {
        for (Object record : oneOfEachKind()) {
            PeerMessage message = wrapped(record);
            Bytes longer = withTail(record, 0, "f5" + "1b0000000100000000" + "20");
            if (record.getClass().getRecordComponents().length == 0) {
                assertThatThrownBy(() -> PeerCodec.decode(longer)).isInstanceOf(CodecException.class);
                continue;
            }

            assertThat(directly(longer)).isEqualTo(message).isEqualTo(byJackson(longer));
            assertThat(PeerCodec.decode(withTail(record, 0, "824101a0"))).isEqualTo(message);
        }
    }

    @Test
    void fieldsThatAnOlderReleaseOmitsAreSuppliedWithoutJackson() throws Exception {
        int checked = 0;
        for (Object record : oneOfEachKind()) {
            RecordComponent[] components = record.getClass().getRecordComponents();
            var parameters = record.getClass()
                    .getDeclaredConstructor(Arrays.stream(components)
                            .map(RecordComponent::getType)
                            .toArray(Class<?>[]::new))
                    .getParameters();
            int omittedBytes = 0;
            for (int i = components.length - 1; i >= 0 && parameters[i].isAnnotationPresent(LaterField.class); i--) {
                Object value = components[i].getAccessor().invoke(record);
                omittedBytes += JacksonWriter.encode(Object.class, value).length();
                Bytes shorter = withTail(record, omittedBytes, "");

                assertThat(directly(shorter)).as(hex(shorter)).isEqualTo(byJackson(shorter));
                checked++;
            }
        }
        assertThat(checked).isPositive();
    }

    /** The encoded record with its last bytes before the closing breaks replaced. */
    private static Bytes withTail(Object record, int omittedBytes, String added) {
        String whole = hex(PeerCodec.encode(wrapped(record)));
        String breaks = "ff".repeat(record instanceof Message ? 4 : 2);
        return bytes(whole.substring(0, whole.length() - breaks.length() - 2 * omittedBytes) + added + breaks);
    }

    private static List<Object> oneOfEachKind() throws Exception {
        List<Object> records = new ArrayList<>();
        for (Class<?> sealed : List.of(Message.class, PeerMessage.class)) {
            for (Class<?> kind : sealed.getPermittedSubclasses()) {
                records.add(new RandomRecords(records.size()).of(kind));
            }
        }
        records.removeIf(record -> !DirectPeerMessages.writes(wrapped(record)));
        return records;
    }

    private static PeerMessage wrapped(Object record) {
        return record instanceof Message raft ? new PeerMessage.RaftBatch(List.of(raft), 0) : (PeerMessage) record;
    }

    private static List<PeerMessage> messages(int seed) throws Exception {
        RandomRecords random = new RandomRecords(seed);
        return List.of(random.of(PeerMessage.class), random.of(PeerMessage.RaftBatch.class));
    }

    /** Empty notes are left out, which Jackson cannot do. {@code EventCodecTest} has those bytes. */
    private static List<RaftEvent> events(int seed) throws Exception {
        return new RandomRecords(seed)
                .of(EventCodec.Envelope.class).events().stream()
                        .filter(event -> !(event instanceof RaftEvent.Committed committed
                                && committed.notes().isEmpty()))
                        .toList();
    }

    private static List<Bytes> damaged(Bytes valid, int seed) {
        List<Bytes> inputs = new ArrayList<>();
        inputs.add(Bytes.wrap(Damage.of(valid.unsafeArray(), seed)));
        for (int at = 0; at < valid.length() && valid.length() < 200; at++) {
            byte[] flipped = valid.toByteArray();
            flipped[at] ^= (byte) (1 << ((seed + at) % Byte.SIZE));
            inputs.add(Bytes.wrap(flipped));
        }
        return inputs;
    }

    private static PeerMessage directly(Bytes bytes) {
        return CborReader.read(bytes, DirectPeerMessages::read);
    }

    private static PeerMessage byJackson(Bytes bytes) throws CodecException {
        return JacksonCodec.decode(PeerMessage.class, bytes, hex(bytes));
    }
}
