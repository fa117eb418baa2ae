package dev.akkad;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Derives damaged input from valid input with a seed, and checks that a parser throws only what it declares. */
public final class Damage {
    private static final int SEEDS = Integer.getInteger("akkad.damage.seeds", 2000);
    private static final int BYTES_MAX = 1 << 17;
    private static final byte[] EDGES = {0, 1, 0x7f, (byte) 0x80, (byte) 0xff, '-', '\\', '"', '9', '[', '%'};

    /** Parses bytes; the result is ignored. */
    @FunctionalInterface
    public interface Parser {
        void parse(byte[] input) throws Exception;
    }

    private Damage() {}

    /** Each sample parses; each damaged one parses or throws one of {@code declared}, and none hangs. */
    public static void check(List<byte[]> samples, Parser parser, Class<?>... declared) {
        AtomicInteger seed = new AtomicInteger();
        org.junit.jupiter.api.Assertions.assertTimeoutPreemptively(
                Duration.ofMinutes(2).plusMillis(SEEDS),
                () -> {
                    for (byte[] sample : samples) {
                        parser.parse(sample);
                    }
                    while (seed.incrementAndGet() <= SEEDS) {
                        byte[] input = of(samples.get(seed.get() % samples.size()), seed.get());
                        try {
                            parser.parse(input);
                        } catch (Exception | Error e) {
                            if (Stream.of(declared).noneMatch(kind -> kind.isInstance(e))) {
                                throw new AssertionError(
                                        "seed %s, %d bytes: %s"
                                                .formatted(
                                                        seed,
                                                        input.length,
                                                        HexFormat.of()
                                                                .formatHex(input, 0, Math.min(input.length, 100))),
                                        e);
                            }
                        }
                    }
                },
                () -> "hangs at seed " + seed);
    }

    /** The same for text. */
    public static void checkText(List<String> samples, Consumer<String> parser, Class<?>... declared) {
        check(utf8(samples), input -> parser.accept(new String(input, UTF_8)), declared);
    }

    public static List<byte[]> utf8(List<String> texts) {
        return texts.stream().map(text -> text.getBytes(UTF_8)).toList();
    }

    /** Cut, flipped, repeated or nested, up to three times. */
    public static byte[] of(byte[] valid, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        byte[] bytes = valid.clone();
        for (int times = random.nextInt(1, 4); times > 0 && bytes.length > 0; times--) {
            int from = random.nextInt(bytes.length);
            int to = from + 1 + random.nextInt(Math.min(bytes.length - from, random.nextBoolean() ? 8 : BYTES_MAX));
            int often = random.nextInt(8) == 0 ? 20_000 : random.nextInt(2, 20);
            switch (random.nextInt(6)) {
                case 0 -> bytes = Arrays.copyOf(bytes, from);
                case 1 -> bytes = repeated(bytes, from, to, 0);
                case 2 -> bytes[from] ^= (byte) (1 << random.nextInt(8));
                case 3 -> Arrays.fill(bytes, from, Math.min(to, from + 10), EDGES[random.nextInt(EDGES.length)]);
                case 4 -> bytes = repeated(bytes, from, to, often);
                // Repeats the bytes around a part many times, to nest it deeply.
                default -> bytes = repeated(repeated(bytes, to, bytes.length, often), 0, from, often);
            }
        }
        return bytes;
    }

    private static byte[] repeated(byte[] bytes, int from, int to, int times) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(bytes, 0, from);
        for (int i = 0; i < times && (i == 0 || out.size() < BYTES_MAX); i++) {
            out.write(bytes, from, to - from);
        }
        out.write(bytes, to, bytes.length - to);
        return out.toByteArray();
    }
}
