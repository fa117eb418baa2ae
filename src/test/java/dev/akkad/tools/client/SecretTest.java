package dev.akkad.tools.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SecretTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"p ü", "p ü\n", "p ü\r\n", "\uFEFFp ü\r\n\r\n"})
    void isTheFirstLineHoweverTheFileWasSaved(String content) throws IOException {
        assertThat(Secret.inFile(write(content)).current()).isEqualTo("p ü");
    }

    @Test
    void followsItsFileThroughARenewalAndRemembersThePreviousContent() throws IOException {
        Secret secret = Secret.inFile(write("first"));
        Files.delete(write(""));
        assertThat(secret.current()).isEqualTo("first");
        assertThatThrownBy(() -> Secret.inFile(write(""))).hasMessageContaining("is empty");
        assertThat(secret.current()).isEqualTo("first");

        write("second");
        assertThat(Login.of("root", secret).passwordsToTry()).containsExactly("second", "first");
    }

    @Test
    void onlyTheSameUsersPasswordIsAFallback() {
        Login own = Login.of("root", Secret.of("own"));

        assertThat(own.or(Login.of("root", Secret.of("other"))).passwordsToTry())
                .containsExactly("own", "other");
        assertThat(own.or(Login.of("app", Secret.of("other"))).passwordsToTry()).containsExactly("own");
    }

    private Path write(String content) throws IOException {
        return Files.writeString(directory.resolve("secret"), content);
    }
}
