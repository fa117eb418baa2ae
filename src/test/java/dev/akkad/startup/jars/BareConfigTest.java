package dev.akkad.startup.jars;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BareConfigTest {
    @Test
    void commentLinesAndIndentationGo() {
        assertThat(bare("# one\na {\n\n  # two\n  b = \"#\"\n  c = ${a.b}\n}\n"))
                .isEqualTo("a {\nb = \"#\"\nc = ${a.b}\n}\n");
    }

    @Test
    void aStringThatLooksLikeACommentStays() {
        String text = "a = \"\"\"\n# text\n\"\"\"\n";

        assertThat(bare(text)).isEqualTo(text);
    }

    private static String bare(String text) {
        return new String(BareConfig.rewrite(text.getBytes(UTF_8)), UTF_8);
    }
}
