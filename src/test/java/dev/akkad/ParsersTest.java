package dev.akkad;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.base.Bytes;
import dev.akkad.base.input.GoDuration;
import dev.akkad.base.input.GoParse;
import dev.akkad.base.input.Typed;
import dev.akkad.machine.auth.Permission;
import dev.akkad.machine.auth.Role;
import dev.akkad.machine.auth.User;
import dev.akkad.machine.lease.Lease;
import dev.akkad.machine.request.MemberRecord;
import dev.akkad.member.peer.remote.PeerAddress;
import dev.akkad.server.config.InitialCluster;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.tools.client.Address;
import dev.akkad.tools.client.Endpoint;
import dev.akkad.tools.parser.GoUnquote;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The parsers that no test of their own package feeds with damaged input. */
@Slow
final class ParsersTest {
    @Test
    void storedRecords() {
        Bytes key = Bytes.utf8("key");
        check(
                new Role("r", List.of(new Permission(Permission.Type.WRITE, key, key), Permission.EVERYTHING)).encode(),
                Role::decode);
        check(Bytes.wrap(HexFormat.of().parseHex("0a0175120268681a017222020801")), User::decode);
        check(Bytes.wrap(HexFormat.of().parseHex("08ffffffff07103c1805")), Lease::decode);
        check(new MemberRecord(-1, "m\n\u0001", List.of("http://h:1"), List.of(), true).encode(), MemberRecord::decode);
        check(Bytes.utf8("{\"id\":1,\"x\":[[[[[[[[[{\"a\":null},1.5,false]]]]]]]]]}"), MemberRecord::decode);
    }

    private static void check(Bytes sample, Consumer<Bytes> parser) {
        Damage.check(
                List.of(sample.unsafeArray()),
                input -> parser.accept(Bytes.wrap(input)),
                IllegalArgumentException.class);
    }

    @Test
    @Group.Units
    void addresses() {
        List<String> urls = List.of("http://127.0.0.1:2379", "http://[::1]:1", "http://etcd-0.cluster:65535");
        Damage.checkText(urls, text -> EtcdUrl.parse(text).isBindable(), IllegalArgumentException.class);
        Damage.checkText(urls, PeerAddress::ofUrl, IllegalArgumentException.class);
        Damage.checkText(urls, Address::parse, IllegalArgumentException.class);
        Damage.checkText(urls, Endpoint::parse, IllegalArgumentException.class);
        Damage.checkText(
                List.of("a=http://h:1,b=https://[::1]:2"), InitialCluster::parse, IllegalArgumentException.class);
    }

    @Test
    void quotedText() {
        Damage.checkText(
                List.of("\"a\\x00\\101\\u00e9\\U0001f600\\n\"", "`raw`"),
                GoUnquote::bytes,
                IllegalArgumentException.class);
        for (String escape : List.of("x-1", "x+1", "x\u0661\u0661", "400", "ud800", "U00110000", "Uffffffff")) {
            assertThatThrownBy(() -> GoUnquote.bytes("\"\\" + escape + "\""), escape)
                    .hasMessage("invalid syntax");
        }
    }

    @Test
    @Group.CommandLine
    void numbersAndDurations() {
        Damage.checkText(List.of("-1h30m1.5s", ".5µs"), GoDuration::parse, IllegalArgumentException.class);
        List<String> numbers = List.of("0", "-0x_1F", "1_000", "0o17", "017", "0b11", "09");
        assertThat(numbers).map(GoParse::flagNumber).containsExactly(0L, -31L, 1000L, 15L, 15L, 3L, 9L);
        Damage.checkText(numbers, GoParse::flagNumber, IllegalArgumentException.class);
    }

    @Test
    @Group.Units
    void typedTextKeepsAnyBytes() {
        Damage.check(
                Damage.utf8(List.of("größe 💀 \uFFFD")),
                input -> assertThat(Typed.bytes(Typed.text(input))).isEqualTo(input));
    }
}
