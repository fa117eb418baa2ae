package dev.akkad.tools.print;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.akkad.machine.wire.pb.etcdserverpb.Member;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberAddResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.MemberListResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeResponse;
import dev.akkad.machine.wire.pb.etcdserverpb.ResponseHeader;
import dev.akkad.machine.wire.pb.mvccpb.KeyValue;
import dev.akkad.tools.parser.Failure;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class JsonPrinterTest {
    private static final ResponseHeader HEADER = ResponseHeader.newBuilder()
            .setClusterId(-1)
            .setMemberId(0xa)
            .setRaftTerm(16)
            .build();
    private static final Member LEARNER = Member.newBuilder()
            .setID(0xb)
            .addPeerURLs("http://b:1")
            .setIsLearner(true)
            .build();
    private static final String HEADER_IN_HEX =
            "{'header':{'cluster_id':'ffffffffffffffff','member_id':'a','raft_term':16},";
    private static final String LEARNER_IN_HEX = "{'ID':'b','peerURLs':['http://b:1'],'isLearner':true}";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final Printer printer = new JsonPrinter(new PrintStream(out, true, UTF_8), true);

    private String printed() {
        return out.toString(UTF_8).replace('"', '\'').strip();
    }

    @Test
    void hexChangesOnlyTheIdsOfAMemberList() throws Failure {
        printer.memberList(MemberListResponse.newBuilder()
                .setHeader(HEADER)
                .addMembers(Member.newBuilder().setID(0xa).setName("a\\").addClientURLs("http://a:2"))
                .addMembers(LEARNER)
                .build());

        assertThat(printed())
                .isEqualTo(HEADER_IN_HEX + "'members':[{'ID':'a','name':'a\\\\','clientURLs':['http://a:2']},"
                        + LEARNER_IN_HEX + "]}");
    }

    @Test
    void hexAppliesToMembershipChanges() throws Failure {
        printer.clusterChanged(
                "",
                MemberAddResponse.newBuilder()
                        .setHeader(HEADER)
                        .setMember(LEARNER)
                        .addMembers(LEARNER)
                        .build());

        assertThat(printed())
                .isEqualTo(HEADER_IN_HEX + "'member':" + LEARNER_IN_HEX + ",'members':[" + LEARNER_IN_HEX + "]}");
    }

    @Test
    void hexLeavesOtherResponsesAlone() throws Failure {
        printer.get(RangeResponse.newBuilder().setHeader(HEADER).build());

        assertThat(printed()).contains("'member_id':10,");
    }

    /** 28 MB of output: seconds in linear time, many minutes in quadratic time. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aLargeRangeIsPrintedInLinearTime() throws Failure {
        KeyValue entry = KeyValue.newBuilder()
                .setValue(ByteString.copyFrom(new byte[200]))
                .build();

        printer.get(RangeResponse.newBuilder()
                .addAllKvs(Collections.nCopies(100_000, entry))
                .build());

        assertThat(out.size()).isGreaterThan(28_000_000);
    }
}
