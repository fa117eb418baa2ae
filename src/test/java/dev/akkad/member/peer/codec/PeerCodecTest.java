package dev.akkad.member.peer.codec;

import static dev.akkad.member.peer.codec.GoldenBytes.bytes;
import static dev.akkad.member.peer.codec.GoldenBytes.hex;
import static dev.akkad.member.peer.codec.GoldenBytes.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.Damage;
import dev.akkad.base.Bytes;
import dev.akkad.base.CompositeBytes;
import dev.akkad.machine.AuthChange;
import dev.akkad.machine.lineage.Lineage;
import dev.akkad.machine.request.EtcdError;
import dev.akkad.machine.request.MemberChange;
import dev.akkad.machine.request.Principal;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Membership;
import dev.akkad.raft.Message;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Members of neighbouring versions talk to each other during an upgrade: these bytes may grow, never change. */
class PeerCodecTest {
    private static final Principal CALLER = new Principal("u", 3);
    private static final Map<PeerMessage, String> GOLDEN = new LinkedHashMap<>();

    /** Without the closing breaks. */
    private static final String FOURTH_REPORT =
            "9f6870696374757265649f9f666c6561646572020103040506820102070809f40a0b0c8103606175";

    static {
        raft(new Message.PreVoteRequest(2, 1, 3, 100, 1), "9f64726166749f819f67707265566f74659f020103186401ffffffff");
        raft(
                new Message.PreVoteResponse(2, 3, 1, true, true),
                "9f64726166749f819f68707265566f7465649f020301f5f5ffffffff");
        raft(new Message.VoteRequest(2, 1, 3, 100, 1, true), "9f64726166749f819f64766f74659f020103186401f5ffffffff");
        raft(new Message.VoteResponse(2, 3, 1, false), "9f64726166749f819f65766f7465649f020301f4ffffffff");
        raft(
                new Message.AppendRequest(
                        2, 1, 3, 100, 1, 99, List.of(new Entry(101, 2, Entry.Kind.COMMAND, Bytes.utf8("x")))),
                "9f64726166749f819f66617070656e649f02010318640118638184186502004178ffffffff");
        raft(
                new Message.AppendResponse(2, 3, 1, false, 100, 90, 1),
                "9f64726166749f819f68617070656e6465649f020301f41864185a01ffffffff");
        raft(new Message.Heartbeat(2, 1, 3, 99, 5), "9f64726166749f819f64626561749f020103186305ffffffff");
        raft(
                new Message.HeartbeatResponse(2, 3, 1, 5, true, 9),
                "9f64726166749f819f6662656174656e9f02030105f509ffffffff");
        raft(
                new Message.InstallSnapshot(2, 1, 3, 80, 1, new Membership(ids(1L, 3L), ids(4L))),
                "9f64726166749f819f67696e7374616c6c9f0201031850019f8201038104ffffffffff");
        raft(
                new Message.ForwardedProposal(
                        2, 3, 1, List.of(Entry.Kind.COMMAND, Entry.Kind.CONFIG), List.of(Bytes.utf8("a"), Bytes.EMPTY)),
                "9f64726166749f819f67666f72776172649f02030182000182416140ffffffff");
        raft(
                new Message.ReadIndexRequest(2, 3, 1, 77, true),
                "9f64726166749f819f6972656164496e6465789f020301184df5ffffffff");
        raft(
                new Message.ReadIndexResponse(2, 1, 3, 77, 101, 102),
                "9f64726166749f819f6b72656164496e64657865649f020103184d18651866ffffffff");
        raft(
                new Message.AppendRequest(2, 1, 3, 100, 1, 99, List.of(), 100),
                "9f64726166749f819f66617070656e649f0201031864011863801864ffffffff");
        GOLDEN.put(
                new PeerMessage.KeepAliveRequest(1, -2, Principal.SELF, 4), "9f696b656570416c6976659f012182402004ffff");
        GOLDEN.put(new PeerMessage.KeepAliveResponse(1, 60, 4), "9f696b657074416c6976659f01183c04ffff");
        GOLDEN.put(
                new PeerMessage.RoundTrip(7, false, 2, 5, 6, 8, true, true, Candidacy.NONE, 0, 3),
                "9f69726f756e64547269709f07f402050608f5f58500000000000003ffff");
        raft(
                new Message.ReadIndexResponse(2, 1, 3, 77, 101, 0),
                "9f64726166749f819f6b72656164496e64657865649f020103184d1865ffffffff");
        raft(new Message.TimeoutNow(2, 1, 3), "9f64726166749f819f6a74696d656f75744e6f779f020103ffffffff");
        GOLDEN.put(new PeerMessage.KeepAliveRequest(1, -2, Principal.SELF, 0), "9f696b656570416c6976659f0121ffff");
        GOLDEN.put(new PeerMessage.KeepAliveRequest(1, -2, CALLER, 0), "9f696b656570416c6976659f012182417503ffff");
        GOLDEN.put(
                new PeerMessage.LeaseCallRefused(1, EtcdError.USER_EMPTY),
                "9f706c6561736543616c6c526566757365649f016a555345525f454d505459ffff");
        GOLDEN.put(new PeerMessage.LeaseOrderRequest(1, 2, 3), "9f6a6c656173654f726465729f010203ffff");
        GOLDEN.put(
                new PeerMessage.LeaseOrderResponse(1, true, List.of(9L, 8L)),
                "9f6d6c65617365734f7264657265649f01f5820908ffff");
        GOLDEN.put(new PeerMessage.KeepAliveResponse(1, 60, 0), "9f696b657074416c6976659f01183cffff");
        GOLDEN.put(
                new PeerMessage.TimeToLiveRequest(2, 9, true, CALLER, 0),
                "9f6a74696d65546f4c6976659f0209f582417503ffff");
        GOLDEN.put(
                new PeerMessage.TimeToLiveResponse(2, true, 59, 60, List.of(Bytes.utf8("k"))),
                "9f6874696d654c6566749f02f5183b183c81416bffff");
        GOLDEN.put(
                new PeerMessage.SnapshotChunk(
                        80, 1, 0, true, -1, Bytes.of(0, 0xff), List.of(new AuthChange.TokenIssued("a", "b")), 9, 2),
                "9f656368756e6b9f18500100f5204200ff819f61616162ff0902ffff");
        GOLDEN.put(new PeerMessage.SnapshotAck(80, 1, false, 9, 2), "9f686368756e6b41636b9f185001f40902ffff");
        GOLDEN.put(new PeerMessage.HashQuestion(7, 101, 90, 12), "9f64686173689f071865185a0cffff");
        GOLDEN.put(
                new PeerMessage.HashAnswer(7, PeerMessage.HashState.HASHED, 102, -1, 90, 12, 3, 4, 5),
                "9f666861736865649f0766484153484544186620185a0c030405ffff");
        GOLDEN.put(new PeerMessage.AmIKnown(), "9f68616d494b6e6f776e9fffff");
        GOLDEN.put(
                new PeerMessage.ChangeAsked(7, MemberChange.Kind.ADD, 9, List.of("http://h:1"), true, 12, CALLER),
                "9f666368616e67659f076341444409816a687474703a2f2f683a31f50c82417503ffff");
        GOLDEN.put(
                new PeerMessage.ChangeRefused(7, EtcdError.UNHEALTHY, 12),
                "9f6d6368616e6765526566757365649f0769554e4845414c5448590cffff");
        GOLDEN.put(new PeerMessage.ReportRequest(), "9f67706963747572659fffff");
        GOLDEN.put(
                new PeerMessage.ReportResponse(report("v", 13, true, 14, 15, 16, 1)),
                FOURTH_REPORT + "61760df50e0f10" + "0102030405060708090a0b0c0d0e0f10" + "f5f5116177"
                        + "011213141516f517" + "6162" + "ffffff");
        GOLDEN.put(new PeerMessage.OfPair(Bytes.of(1, 2)), "9f64706169729f420102ffff");
        GOLDEN.put(new PeerMessage.YouAreRemoved(), "9f6772656d6f7665649fffff");
        GOLDEN.put(new PeerMessage.RemovedByForce(Lineage.FOUNDED.encode()), "9f66666f726365649f4410011801ffff");
        GOLDEN.put(
                new PeerMessage.RoundTrip(7, false, 2, 5, 6, 8, true, true, Candidacy.NONE, 0, 0),
                "9f69726f756e64547269709f07f402050608f5f5ffff");
        GOLDEN.put(
                new PeerMessage.RoundTrip(7, false, 2, 5, 6, 8, true, true, new Candidacy(-1, 2, 3, 4, 5), 0, 0),
                "9f69726f756e64547269709f07f402050608f5f5852002030405ffff");
        GOLDEN.put(
                new PeerMessage.RoundTrip(7, false, 2, 5, 6, 8, true, true, Candidacy.NONE, 9, 0),
                "9f69726f756e64547269709f07f402050608f5f585000000000009ffff");
        GOLDEN.put(
                new PeerMessage.RaftBatch(List.of(new Message.TimeoutNow(2, 1, 3)), 9),
                "9f64726166749f819f6a74696d656f75744e6f779f020103ffff09ffff");
        GOLDEN.put(new PeerMessage.YouAreKnown(true), "9f6b796f754172654b6e6f776e9ff5ffff");
    }

    private static MemberReport report(
            String version, int priority, boolean replica, long lag, long reads, long watchers, long step) {
        return new MemberReport(
                "leader",
                2,
                1,
                3,
                4,
                5,
                6,
                List.of(1L, 2L),
                7,
                8,
                9,
                false,
                10,
                11,
                12,
                List.of(3L),
                "",
                "u",
                version,
                priority,
                replica,
                lag,
                reads,
                watchers,
                1 * step,
                2 * step,
                3 * step,
                4 * step,
                5 * step,
                6 * step,
                7 * step,
                8 * step,
                9 * step,
                10 * step,
                11 * step,
                12 * step,
                13 * step,
                14 * step,
                15 * step,
                16 * step,
                step > 0,
                step > 0,
                17 * step,
                "w".repeat((int) step),
                step,
                18 * step,
                19 * step,
                20 * step,
                21 * step,
                22 * step,
                step > 0,
                23 * step,
                "b".repeat((int) step));
    }

    private static void raft(Message message, String golden) {
        GOLDEN.put(new PeerMessage.RaftBatch(List.of(message), 0), golden);
    }

    @Test
    void everyKindHasItsGoldenBytes() throws Exception {
        Map<PeerMessage, String> written = new LinkedHashMap<>();
        for (PeerMessage message : GOLDEN.keySet()) {
            written.put(message, hex(PeerCodec.encode(message)));
        }

        assertThat(written).isEqualTo(GOLDEN);
        for (Map.Entry<PeerMessage, String> golden : GOLDEN.entrySet()) {
            assertThat(PeerCodec.decode(bytes(golden.getValue()))).isEqualTo(golden.getKey());
        }
    }

    @Test
    void noKindIsWithoutGoldenBytes() {
        List<Class<?>> covered = new ArrayList<>();
        for (PeerMessage message : GOLDEN.keySet()) {
            covered.add(message.getClass());
            if (message instanceof PeerMessage.RaftBatch batch) {
                covered.add(batch.messages().get(0).getClass());
            }
        }

        assertThat(covered).contains(PeerMessage.class.getPermittedSubclasses());
        assertThat(covered).contains(Message.class.getPermittedSubclasses());
    }

    @Test
    void aBatchKeepsItsOrder() throws Exception {
        List<Message> messages = new ArrayList<>();
        for (PeerMessage message : GOLDEN.keySet()) {
            if (message instanceof PeerMessage.RaftBatch batch) {
                messages.addAll(batch.messages());
            }
        }
        PeerMessage all = new PeerMessage.RaftBatch(messages, 0);

        assertThat(PeerCodec.decode(PeerCodec.encode(all))).isEqualTo(all);
    }

    @Test
    @SuppressWarnings("ReferenceEquality")
    void aBatchRefersToItsLargeEntriesAndHasTheSameBytes() {
        byte[] large = new byte[100_000];
        new Random(1).nextBytes(large);
        List<Bytes> payloads = List.of(Bytes.wrap(large), Bytes.utf8("small"), Bytes.wrap(large));
        PeerMessage.RaftBatch batch = new PeerMessage.RaftBatch(
                List.of(new Message.ForwardedProposal(1, 2, 3, Collections.nCopies(3, Entry.Kind.COMMAND), payloads)),
                0);

        CompositeBytes encoded = PeerCodec.encodeBatch(batch);

        assertThat(encoded.joined()).isEqualTo(PeerCodec.encode(batch));
        ByteArrayOutputStream pieces = new ByteArrayOutputStream();
        for (int at = 0; at < encoded.length(); at += 7) {
            encoded.writeTo(pieces::write, at, Math.min(7, encoded.length() - at));
        }
        assertThat(Bytes.wrap(pieces.toByteArray())).isEqualTo(PeerCodec.encode(batch));
        List<byte[]> arrays = new ArrayList<>();
        encoded.writeTo((array, offset, length) -> arrays.add(array), 0, encoded.length());
        assertThat(arrays).filteredOn(array -> array == large).hasSize(2);
    }

    @Test
    void everyTruncationIsRefused() {
        for (PeerMessage message : GOLDEN.keySet()) {
            byte[] whole = PeerCodec.encode(message).toByteArray();
            for (int length = 0; length < whole.length; length++) {
                Bytes piece = Bytes.wrap(Arrays.copyOf(whole, length));
                assertThatThrownBy(() -> PeerCodec.decode(piece)).isInstanceOf(CodecException.class);
            }
        }
    }

    @Test
    void missingFieldsAndNullsAreRefused() {
        // ["keptAlive", [1]], ["keptAlive", [1, null]], ["raft", [[null]]], null
        for (String damaged : List.of(
                "82696b657074416c697665" + "8101", "82696b657074416c697665" + "8201f6", "8264726166748181f6", "f6")) {
            assertThatThrownBy(() -> PeerCodec.decode(bytes(damaged)))
                    .as(damaged)
                    .isInstanceOf(CodecException.class);
        }
    }

    @Test
    void fieldsThatAnOlderVersionDoesNotSendAreReadAsNothing() throws Exception {
        assertThat(PeerCodec.decode(bytes("9f64726166749f819f6972656164496e6465789f020301184dffffffff")))
                .isEqualTo(new PeerMessage.RaftBatch(List.of(new Message.ReadIndexRequest(2, 3, 1, 77, false)), 0));
        assertThat(PeerCodec.decode(bytes("9f64726166749f819f68707265566f7465649f020301f5ffffffff")))
                .isEqualTo(new PeerMessage.RaftBatch(List.of(new Message.PreVoteResponse(2, 3, 1, true, false)), 0));
        assertThat(PeerCodec.decode(bytes("9f64726166749f819f6662656174656e9f02030105ffffffff")))
                .isEqualTo(new PeerMessage.RaftBatch(List.of(new Message.HeartbeatResponse(2, 3, 1, 5)), 0));
        assertThat(PeerCodec.decode(bytes("9f656368756e6b9f18500100f5204200ff80ffff")))
                .isEqualTo(new PeerMessage.SnapshotChunk(80, 1, 0, true, -1, Bytes.of(0, 0xff), List.of(), 0, 0));
        assertThat(PeerCodec.decode(bytes("9f686368756e6b41636b9f185001f4ffff")))
                .isEqualTo(new PeerMessage.SnapshotAck(80, 1, false, 0, 0));
        assertThat(PeerCodec.decode(bytes("9f69726f756e64547269709f07f4ffff")))
                .isEqualTo(new PeerMessage.RoundTrip(7, false, 0, 0, 0, 0, false, false, Candidacy.NONE, 0, 0));
        assertThat(PeerCodec.decode(bytes("9f69726f756e64547269709f07f4020506ffff")))
                .isEqualTo(new PeerMessage.RoundTrip(7, false, 2, 5, 6, 0, false, false, Candidacy.NONE, 0, 0));
        assertThat(PeerCodec.decode(bytes("9f666368616e67659f076341444409816a687474703a2f2f683a31f5ffff")))
                .isEqualTo(new PeerMessage.ChangeAsked(
                        7, MemberChange.Kind.ADD, 9, List.of("http://h:1"), true, 0, Principal.SELF));
        assertThat(PeerCodec.decode(bytes("9f6a74696d65546f4c6976659f0209f5ffff")))
                .isEqualTo(new PeerMessage.TimeToLiveRequest(2, 9, true, Principal.SELF, 0));
    }

    @Test
    void fieldsOfANewerVersionAreSkipped() throws Exception {
        // ["keptAlive", [1, 2, 3, 4]]
        assertThat(PeerCodec.decode(bytes("82696b657074416c697665" + "8401020304")))
                .isEqualTo(new PeerMessage.KeepAliveResponse(1, 2, 3));
    }

    @Test
    void aFullReportHasItsGoldenBytesWithoutJackson() {
        MemberReport full = report("v", 13, true, 14, 15, 16, 1);

        assertThat(PeerCodec.encodeReport(full)).isEqualTo(bytes(GOLDEN.get(new PeerMessage.ReportResponse(full))));
    }

    @Test
    void reportsOfOlderAndNewerReleasesAreReadByBothDecoders() throws Exception {
        PeerMessage expected = new PeerMessage.ReportResponse(report("", 0, false, 0, 0, 0, 0));
        String ofSecondRelease = "6000f4" + "00".repeat(19) + "f4f40060" + "00000000" + "0000f400";
        assertThat(PeerCodec.encodeReport(report("", 0, false, 0, 0, 0, 0)))
                .as("0.2.0 reads it without Jackson")
                .isEqualTo(bytes(FOURTH_REPORT + ofSecondRelease + "ffffff"));
        for (String tail : List.of("", "6000f4000000", ofSecondRelease, ofSecondRelease + "60" + "07f5")) {
            Bytes input = bytes(FOURTH_REPORT + tail + "ffffff");

            assertThat(CborReader.read(input, DirectPeerMessages::read)).isEqualTo(expected);
            assertThat(JacksonCodec.decode(PeerMessage.class, input, "report")).isEqualTo(expected);
        }
    }

    @Test
    void damagedInput() {
        Damage.check(
                GOLDEN.values().stream().map(HexFormat.of()::parseHex).toList(),
                input -> PeerCodec.decode(Bytes.wrap(input)),
                CodecException.class);
    }
}
