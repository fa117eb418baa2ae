package dev.akkad.tools.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.tools.parser.Failure;
import java.io.ByteArrayInputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

final class PasswordsTest {
    @Test
    void aLatin1PasswordLogsInAsTheFirstReleaseStoredIt() throws Failure {
        PrintStream out = new PrintStream(OutputStream.nullOutputStream());
        Io io = new Io(new ByteArrayInputStream("gr\u00fcn\n".getBytes(ISO_8859_1)), out, out, false);

        assertThat(Passwords.forLogin(new Passwords(io).ask("Password: "))).isEqualTo("gr\ufffdn");
    }
}
