package dev.akkad.it.rude;

import com.google.protobuf.ByteString;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The data that are there before the clients act. */
final class Stock {
    /** Nobody changes the keys under it. */
    static final String PREFIX = "/stock/";

    static final int KEYS = 1000;
    private static final int VALUE_BYTES = 2000;
    private static final int KEYS_AT_ONCE = 40;

    private Stock() {}

    static void write(Scene scene) {
        Connection connection = scene.connect();
        scene.insist(connection, Api.GRANT, Api.grant(Scene.LEASE));
        for (int first = 0; first < KEYS; first += 200) {
            Stream<String> keys = IntStream.range(first, first + 200).mapToObj(i -> PREFIX + i);
            scene.insist(connection, Api.TXN, Api.putAll(keys, Api.value(VALUE_BYTES)));
        }
    }

    /** Long keys fill the heap quickly. They stay, and leave a tenth of the data's limit to the clients. */
    static void nearlyFill(Scene scene) {
        Connection connection = scene.connect();
        double wanted = 0.88 * scene.target().metric("akkad_heap_data_limit_bytes");
        for (int first = 0; scene.target().metric("akkad_heap_data_bytes") < wanted; first += KEYS_AT_ONCE) {
            Stream<String> keys =
                    IntStream.range(first, first + KEYS_AT_ONCE).mapToObj(i -> "/ballast/" + i + "k".repeat(10_000));
            scene.insist(connection, Api.TXN, Api.putAll(keys, ByteString.EMPTY));
        }
    }
}
