package dev.akkad.tools.parser;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class VariablesTest {
    @Test
    void anUnknownVariableIsNamedWithoutItsValue() throws Failure {
        assertThat(Environment.apply(
                        Map.of("ETCDCTL_PASS", "hunter2"), "ETCDCTL_", List.of(), List.of(), new Values(List.of())))
                .containsExactly("unrecognized environment variable ETCDCTL_PASS");
    }
}
