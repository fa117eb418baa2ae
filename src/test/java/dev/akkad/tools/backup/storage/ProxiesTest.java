package dev.akkad.tools.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.akkad.tools.parser.Failure;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only chooses; nothing connects. */
final class ProxiesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                     | https://s3.example.org      | true
            ''                     | http://s3.example.org       | false
            ''                     | https://localhost:9000      | false
            *                      | https://s3.example.org      | false
            example.org            | https://example.org         | false
            a.test, EXAMPLE.org    | https://s3.example.org      | false
            example.org            | https://myexample.org       | true
            .example.org           | https://example.org         | true
            *.example.org          | https://s3.example.org      | false
            example.org:443        | https://s3.example.org      | false
            example.org:9000       | https://s3.example.org      | true
            192.0.2.0/24           | https://192.0.2.7           | false
            192.0.2.0/30           | https://192.0.2.7           | true
            2.7                    | https://192.0.2.7           | true
            2001:db8::/32          | https://[2001:db8::1]:9000  | false
            [2001:db8::1]:9000     | https://[2001:db8::1]:9000  | false
            """)
    void followsGosRules(String noProxy, URI target, boolean isProxied) throws Failure {
        Proxies proxies = Proxies.of(Map.of("HTTPS_PROXY", "127.0.0.1:3128", "no_proxy", noProxy), target);

        assertThat(proxies.select(target))
                .containsExactly(
                        isProxied
                                ? new Proxy(
                                        Proxy.Type.HTTP, new InetSocketAddress(InetAddress.getLoopbackAddress(), 3128))
                                : Proxy.NO_PROXY);
    }

    @Test
    void anUnusableProxyIsRefusedWithoutItsPasswordUnlessTheStorageIsExempt() throws Failure {
        Map<String, String> environment =
                Map.of("https_proxy", "https://me:secret@127.0.0.1", "no_proxy", "exempt.test");
        URI exempt = URI.create("https://exempt.test");

        assertThatThrownBy(() -> Proxies.of(environment, URI.create("https://s3.test")))
                .hasMessageContaining("HTTPS_PROXY must be")
                .hasMessageNotContaining("secret");
        assertThat(Proxies.of(environment, exempt).select(exempt)).containsExactly(Proxy.NO_PROXY);
    }
}
