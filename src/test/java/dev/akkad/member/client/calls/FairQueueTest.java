package dev.akkad.member.client.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FairQueueTest {
    private final FairQueue<String> queue = new FairQueue<>(8, "root"::equals);

    @ParameterizedTest
    @CsvSource({"flooder, 1", "operator, 1", "flooder, 100"})
    void aFloodNeitherKeepsAnotherOutNorMakesItWaitLong(String floodsFrom, int names) {
        IntStream.range(0, 100).forEach(i -> queue.add(floodsFrom, "name" + i % names, "flood"));

        assertThat(queue.add("operator", "alice", "wanted")).contains("flood");
        IntStream.range(0, 100)
                .forEach(i -> assertThat(queue.add(floodsFrom, "name" + i % names, "flood"))
                        .contains("flood"));

        assertThat(List.of(queue.remove(), queue.remove())).contains("wanted");
    }

    @Test
    void aFloodFromManyAddressesDoesNotEvictThePreferredGroup() {
        IntStream.range(0, 100).forEach(i -> {
            assertThat(queue.add(i == 50 ? "root" : "address" + i, "", i == 50 ? "wanted" : "flood"))
                    .isNotEqualTo(Optional.of("wanted"));
        });

        assertThat(Stream.generate(queue::remove).limit(8)).contains("wanted");
    }
}
