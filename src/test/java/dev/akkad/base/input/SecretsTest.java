package dev.akkad.base.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class SecretsTest {
    private static String redacted(String commandLine) {
        return String.join(" ", Secrets.redactArguments(List.of(commandLine.split(" ", -1))));
    }

    @Test
    void aCommandLineLosesItsCredentialsInEverySpelling() {
        assertThat(redacted("java -Djavax.net.ssl.trustStorePassword=a --discovery-password b -discovery-user=root:c"
                        + " --discovery-proxy=http://root:d@proxy.test --name m1"))
                .isEqualTo("java -Djavax.net.ssl.trustStorePassword=xxxxx --discovery-password xxxxx"
                        + " -discovery-user=xxxxx --discovery-proxy=http://xxxxx@proxy.test --name m1");
    }

    @Test
    void pathsAndPlainUrlsStay() {
        String plain = "--key-file=/run/secrets/key --cert-file /run/secrets/a@b --cors=http://a.test,http://b.test/@c";

        assertThat(redacted(plain)).isEqualTo(plain);
    }
}
