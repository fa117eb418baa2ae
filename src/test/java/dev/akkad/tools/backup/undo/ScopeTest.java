package dev.akkad.tools.backup.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ScopeTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            namespaces/redis,                          true
            secrets/redis/key,                         true
            services/specs/redis/web,                  true
            services/endpoints/redis/web,              true
            example.org/caches/redis/first,            true
            namespaces/redis-2,                        false
            secrets/redis-2/key,                       false
            secrets/prod/redis,                        false
            services/specs/prod/redis,                 false
            clusterroles/redis,                        false
            minions/redis,                             false
            example.org/caches/redis,                  false
            example.org/redis/first,                   false
            example.org/redis/prod/first,              false
            """)
    void aNamespaceHasItselfAndItsObjects(String key, boolean expected) {
        for (String root : List.of("/registry/", "/registry/tenant/")) {
            Scope scope = new Scope(ByteString.copyFromUtf8(root), false, "redis", Pattern.compile(""));

            assertThat(scope.contains(ByteString.copyFromUtf8(root + key)))
                    .as(root)
                    .isEqualTo(expected);
        }
    }
}
