package dev.akkad.member.peer.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RemoteSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "http://a:1, http://a:1, PLAIN, http://a:1",
        "https://a:1, https://a:1, TLS, https://a:1",
        "http://a:1, https://a:1, TLS, https://a:1",
        "http://a:1, http://a:1 https://a:2, PLAIN, http://a:1",
        "https://a:2, http://a:1 https://a:2, TLS, https://a:2",
        "http://a:1, https://a:1 unix://s, TLS, http://a:1",
        "http://a:1, unix://s, OFF, http://a:1",
        "unix://s, unix://s, OFF, unix://s"
    })
    void arteryIsNoMoreOpenThanTheListeners(String advertised, String listening, ArteryMode mode, String named) {
        RemoteSettings settings = RemoteSettings.ofUrls(advertised, listening.split(" "));

        assertThat(settings.artery()).isEqualTo(mode);
        assertThat(settings.ownUrls()).containsExactly(named);
        assertThat(settings.arteryReaches("https://b:1")).isEqualTo(mode == ArteryMode.TLS);
        assertThat(settings.urlsToDial(List.of("https://b:1"))).containsExactly("https://b:1");
    }

    @ParameterizedTest
    @CsvSource({"http, https", "https, http"})
    void aMemberRegisteredInAnotherSchemeUsesOnlyThatOfItsListener(String registered, String listening) {
        RemoteSettings settings = RemoteSettings.ofUrls(registered + "://a:1", listening + "://a:1");

        assertThat(settings.urlsToDial(List.of(registered + "://b:1"))).containsExactly(listening + "://b:1");
        assertThat(settings.ownUrls()).containsExactly(listening + "://a:1");
        assertThat(settings.arteryReaches(registered + "://b:1")).isTrue();
    }
}
