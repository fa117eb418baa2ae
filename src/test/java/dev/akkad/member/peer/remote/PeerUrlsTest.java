package dev.akkad.member.peer.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PeerUrlsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://10.0.0.1:2380",
                "https://m1.example:1",
                "http://[::1]:65535",
                "http://db_1:2380",
                "http://db_1.the_net:2380",
                "http://1st-:2380",
                "unix://m1:2380",
                "unixs:///run/m1"
            })
    void reachableUrlsAreAccepted(String url) {
        assertThat(PeerUrls.areValid(List.of(url))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "http://",
                "m1:2380",
                "http://m1",
                "http://:2380",
                "http://m1:0",
                "http://m1:65536",
                "http://m1:2380/",
                "http://m1:2380?x",
                "http://u@m1:2380",
                "http://m1:2380 ",
                "http://[::::]:2380",
                "http://[1.2.3.4]:2380",
                "http://300.1.1.1:2380",
                "http://m1..example:2380",
                "http://m%201:2380",
                "http://m\u00fc:2380",
                "ftp://m1:2380"
            })
    void unreachableUrlsAreRefused(String url) {
        assertThat(PeerUrls.areValid(List.of(url))).isFalse();
    }

    @Test
    void aMemberHasSeveralThatAreAllReachable() {
        assertThat(PeerUrls.areValid(List.of())).isFalse();
        assertThat(PeerUrls.areValid(List.of("http://m1:1", "http://m1:2", "unix://m1.sock")))
                .isTrue();
        assertThat(PeerUrls.areValid(List.of("http://m1:1", "http://m1"))).isFalse();
        assertThat(PeerUrls.areValid(List.of("http://m1:1", "unix://"))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"https://m1:2380,m1", "unixs://127.0.0.1:0,127.0.0.1", "unixs:///run/m1,localhost"})
    void theCertificateMustNameTheHostOfTheUrl(String url, String name) {
        assertThat(PeerUrls.serverName(url)).isEqualTo(name);
    }
}
