package dev.akkad.server.config;

import static dev.akkad.api.limit.LimitRule.UNLIMITED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.api.call.Remote;
import dev.akkad.api.limit.LimitRule;
import dev.akkad.base.Bytes;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LimitsFileTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "- {client: batch, bytes-per-second: 1KiB, watches: 1000}",
                "\uFEFF# rules\r\n---\r\n- client: batch \r\n  Bytes-Per-Second: 1 KiB\r\n  watches: 1_000\r\n",
                "[\n\t{\"client\": \"batch\", \"bytes-per-second\": 1024, \"watches\": \"1000\"}\n]",
                "client: batch\nbytes-per-second: 1Ki\nwatches: 1e3\ndry-run: no\n---\n"
            })
    void itReadsWhatEditorsSave(String text) {
        LimitRule rule = new LimitRule("batch", Bytes.EMPTY, UNLIMITED, UNLIMITED, 1024, 1000, false);

        assertThat(parse(text.getBytes(UTF_8))).containsExactly(rule);
        assertThat(parse(text.getBytes(StandardCharsets.UTF_16))).containsExactly(rule);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# none today\n", "[]", "---\n"})
    void aFileMayHaveNoRules(String text) {
        assertThat(parse(text.getBytes(UTF_8))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            - {client: a, calls_per_second: 1}      | line 1: unknown key calls_per_second; did you mean calls-per
            - {client: *, watches: 1}               | YAML needs quotes
            - {client: a, watches: -1}              | watches: -1 (expected: a number
            - {client: a, watches: }                | watches needs one value
            - {client: a, bytes-per-second: lots}   | a size such as 5MiB
            - {client: a, client: b}                | client is set twice
            - {client: a, dry-run: maybe}           | true or false
            - {client: 192.0.2.0/24}                | an address without a port
            - {client: "192.0.2.1:4711"}            | an address without a port
            - {prefix: /a/*}                        | without *
            - {watches: 1}                          | needs a client or a prefix
            - batch                                 | not a rule
            - {client: a                            | line 1:
            """)
    void aMistakeIsNamed(String text, String reason) {
        assertThatThrownBy(() -> parse(text.getBytes(UTF_8)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void anAddressHasOneSpelling() {
        assertThat(parse("client: '0:0:0:0:0:0:0:1'".getBytes(UTF_8)).get(0).client())
                .isEqualTo(Remote.of(new InetSocketAddress(NetUtil.LOCALHOST6, 1), null)
                        .name());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {client: "*", bytes-per-second: 50MiB}          | {client: batch, calls-per-second: 0}  | move it up
            {client: batch}                                 | {client: batch, watches: 1}           | move it up
            {prefix: /a/, writes-per-second: 9}             | {prefix: /a/b, writes-per-second: 1}  | move it up
            {client: "*", bytes-per-second: 50MiB}          | {client: batch, watches: 1}           |
            {client: "*", calls-per-second: 9, dry-run: on} | {client: batch, calls-per-second: 1}  |
            {client: web}                                   | {client: "*", calls-per-second: 1}    |
            {client: root}                                  | {client: “batch”}                     | one whole name
            {client: root}                                  | {client: "batch, web"}                | one whole name
            {client: root}                                  | {client: CN=batch}                    | one whole name
            {client: root}                                  | {client: "fd00::/8"}                  | one whole name
            """)
    void aRuleThatCannotApplyIsReportedWithItsLine(String first, String second, String warning) {
        List<String> warnings = new ArrayList<>();

        assertThat(LimitsFile.parse(("- " + first + "\n- " + second).getBytes(UTF_8), warnings::add))
                .hasSize(2);

        assertThat(warnings)
                .hasSize(warning == null ? 0 : 1)
                .allMatch(text -> text.startsWith("line 2") && text.contains(warning));
    }

    private static List<LimitRule> parse(byte[] file) {
        return LimitsFile.parse(file, warning -> {});
    }
}
