package dev.akkad.it.heap;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The data and the cluster of one draw.
 *
 * @param prefixes how many different prefixes the keys have, which are written in turn
 * @param tailBytes what no two keys share
 * @param isScattered whether keys arrive out of their order
 * @param keysPerLease 0 = no leases
 */
record Shape(
        long seed,
        int heapMebibytes,
        int members,
        int prefixes,
        int prefixBytes,
        int tailBytes,
        boolean isScattered,
        int valueBytes,
        int keysPerLease,
        Churn churn,
        int watchers) {
    enum Churn {
        NONE,
        OVERWRITES,
        /** A few keys get all writes. */
        HOT_KEYS,
        /** Keys are deleted and put again. */
        RECREATIONS
    }

    static Shape draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Churn churn =
                oneOf(random, List.of(Churn.NONE, Churn.NONE, Churn.OVERWRITES, Churn.HOT_KEYS, Churn.RECREATIONS));
        // A version takes the same heap whatever its key, so long hot keys would fill the quota first.
        int bytesMax = churn == Churn.HOT_KEYS ? 40 : Integer.MAX_VALUE;
        return new Shape(
                seed,
                oneOf(random, List.of(64, 64, 64, 80, 128)),
                seed % 8 == 3 ? 3 : 1,
                oneOf(random, List.of(1, 1, 50)),
                Math.min(bytesMax, oneOf(random, List.of(0, 40, 40, 300, 4200))),
                Math.min(bytesMax, oneOf(random, List.of(0, 16, 60, 300, 5000))),
                random.nextBoolean(),
                oneOf(random, List.of(0, 16, 200)),
                oneOf(random, List.of(0, 0, 4, 2000, Integer.MAX_VALUE)),
                churn,
                oneOf(random, List.of(0, 10, 3000)));
    }

    private static <T> T oneOf(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    ByteString key(int number) {
        byte[] tail = new byte[tailBytes];
        new SplittableRandom(number).nextBytes(tail);
        String name = HexFormat.of().toHexDigits(isScattered ? number * 0x9E3779B9 : number);
        return ByteString.copyFromUtf8(HeapClient.PREFIX + number % prefixes + "p".repeat(prefixBytes) + "/" + name)
                .concat(ByteString.copyFrom(tail));
    }

    /** How many keys with their values make about this many bytes. */
    int keysIn(int bytes) {
        return bytes / (prefixBytes + tailBytes + valueBytes + 40);
    }
}
