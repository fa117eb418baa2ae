package dev.akkad.sim;

import dev.akkad.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** Samples costly cases for the default tier, so that over several commits each gets its turn. */
public final class Rotation {
    private Rotation() {}

    /** Returns {@code inCheck} of the cases in {@link Tier#CHECK}, and prints them; all cases in every other tier. */
    public static <T> List<T> choose(int inCheck, List<T> all) {
        if (Tier.current() != Tier.CHECK) {
            return all;
        }
        long seed = seed(Path.of(""));
        List<T> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, new Random(seed));
        List<T> chosen = shuffled.subList(0, inCheck);
        System.out.printf("%d of %d, chosen by the sources' checksum %x: %s%n", inCheck, all.size(), seed, chosen);
        return chosen;
    }

    /** A checksum of the product's Java sources, so that only a change to them can make another case fail. */
    static long seed(Path checkout) {
        CRC32 checksum = new CRC32();
        try (Stream<Path> files = Files.walk(checkout.resolve("src/main/java"))) {
            for (Path source : files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .toList()) {
                checksum.update(Files.readAllBytes(source));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return checksum.getValue();
    }
}
