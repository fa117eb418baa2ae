package dev.akkad.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** Writes the index of the jars inside {@code akkad-embed}, by which {@code EngineJars} unpacks them. */
public final class JarIndex {
    /** akkad's jar comes first, because it replaces classes of the LevelDB driver. */
    private static final Comparator<String> CLASS_PATH_ORDER =
            Comparator.comparing((String name) -> !name.equals("akkad.jar")).thenComparing(Comparator.naturalOrder());

    private JarIndex() {}

    /** @param arguments the version, and the directory of the jars */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[1]);
        StringBuilder index = new StringBuilder(arguments[0]).append('\n');
        for (String name : jarsIn(directory)) {
            byte[] jar = Files.readAllBytes(directory.resolve(name));
            CRC32 checksum = new CRC32();
            checksum.update(jar);
            index.append(checksum.getValue() + " " + jar.length + " " + name + "\n");
        }
        Files.writeString(directory.resolve("index.txt"), index);
    }

    private static List<String> jarsIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> directory.relativize(file).toString())
                    .filter(name -> name.endsWith(".jar"))
                    .sorted(CLASS_PATH_ORDER)
                    .toList();
        }
    }
}
