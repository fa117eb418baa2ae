package dev.akkad.tools.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.tools.setup.SettingsText.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SettingsTextTest {
    @Test
    void anEditTouchesOnlyItsKey() {
        SettingsText text = new SettingsText("""
                # 🔑 mine
                a: 1 # why
                list:
                  - x
                  - y
                # about tls
                tls:
                    b: 2
                gone: 3
                """);

        assertThat(text.with("a", Value.quoted("it's"))
                        .with("list", Value.plain("z"))
                        .with("tls.c", Value.plain("4"))
                        .with("gone", null)
                        .with("new.d", Value.plain("5"))
                        .text())
                .isEqualTo("""
                        # 🔑 mine
                        a: 'it''s' # why
                        list: z
                        # about tls
                        tls:
                            c: 4
                            b: 2
                        new:
                          d: 5
                        """);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: 1\r\ntls:\r\n  b: [x, y]\r\ngone: 1\r\n",
                "{\"a\": 1,\n\t\"tls\": {\"b\": [\"x\", \"y\"]}, \"gone\": 1}",
                "---\nA: 0\ngone: 0\ntls: {b: 'x,y'}\na: 1\ngone: 1\n...\n",
                "gone: &one 1\na: *one\ntls:\n  b: >-\n    x,y"
            })
    void anyFormOfTheFileCanBeEdited(String file) {
        SettingsText text = new SettingsText(file)
                .with("gone", null)
                .with("tls.c", Value.quoted("two\nlines"))
                .with("a", Value.plain("2"))
                .below("head: 3\n");

        assertThat(text.keys()).containsExactlyInAnyOrder("a", "tls.b", "tls.c", "head");
        assertThat(text.get("a") + text.get("tls.b") + text.get("tls.c")).isEqualTo("2x,ytwo\nlines");
    }

    @ParameterizedTest
    @CsvSource({
        // written, present, wanted
        "a, a, a, CURRENT",
        "a, b, b, CURRENT",
        "a, a, b, UPDATE",
        " ,  , b, UPDATE",
        "a, a,  , UPDATE",
        "a, c, a, KEEP_EDIT",
        "a, c, b, KEEP_EDIT",
        "a,  , b, KEEP_EDIT",
        " , c,  , KEEP_EDIT"
    })
    void onlyWhatWasWrittenIsUpdated(String written, String present, String wanted, Updater.Decision decision) {
        assertThat(Updater.decide(written, present, wanted)).isEqualTo(decision);
    }
}
