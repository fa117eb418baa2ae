package dev.akkad.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpHeaders;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class JsonTransportTest {
    @Test
    void aTokenComesInItsOwnHeaderOrAsMetadata() {
        assertThat(header("authorization", "Authorization", "abc.7")).isEqualTo("abc.7");
        assertThat(header("authorization", "Grpc-Metadata-Authorization", "abc.7"))
                .isEqualTo("abc.7");
        assertThat(header("token", "Grpc-Metadata-Token", "abc.7")).isEqualTo("abc.7");
        assertThat(header("token", "Token", "abc.7")).isNull();
    }

    private static @Nullable String header(String asked, String sent, String value) {
        return JsonTransport.metadata(asked, new DefaultHttpHeaders().add(sent, value)::get);
    }
}
