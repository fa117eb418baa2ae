package dev.akkad.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class JsonOutputTest {
    @ParameterizedTest
    @CsvSource({
        // the code point, then how PLAIN, GO and LOG write it; nothing = unchanged
        "0x22, \\\", \\\", \\\"",
        "0x5c, \\\\, \\\\, \\\\",
        "0x0a, \\n, \\n, \\n",
        "0x08, \\b, \\b, \\u0008",
        "0x1b, \\u001b, \\u001b, \\u001b",
        "0x3c, , \\u003c, ",
        "0x2028, , \\u2028, ",
        "0x7f, , , \\u007f",
        "0xd83d, , , \\ufffd",
        "0x1f600, , , "
    })
    void eachFormEscapesItsOwnCharacters(int codePoint, String plain, String go, String log) {
        String text = Character.toString(codePoint);

        assertThat(JsonOutput.PLAIN.quote(text)).isEqualTo('"' + Objects.toString(plain, text) + '"');
        assertThat(JsonOutput.GO.quote(text)).isEqualTo('"' + Objects.toString(go, text) + '"');
        assertThat(JsonOutput.LOG.quote(text)).isEqualTo('"' + Objects.toString(log, text) + '"');
    }
}
