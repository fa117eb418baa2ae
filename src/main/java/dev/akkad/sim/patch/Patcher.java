package dev.akkad.sim.patch;

import dev.akkad.base.Checks;
import dev.akkad.sim.Defect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Applies all patches, and writes a copy of each source file that they change. */
public final class Patcher {
    private static final String ROOT_PACKAGE = "dev/akkad";
    private static final String SUFFIX = ".patch";

    private final Path sources;
    private final SortedMap<String, PatchedSource> patched = new TreeMap<>();
    private final List<String> errors = new ArrayList<>();

    private Patcher(Path sources) {
        this.sources = sources.resolve(ROOT_PACKAGE);
    }

    /** @param arguments the directories of the patches, of the sources, and for the copies */
    public static void main(String[] arguments) throws IOException {
        Checks.require(arguments.length == 3, "usage: Patcher PATCHES SOURCES COPIES");
        List<String> errors = run(Path.of(arguments[0]), Path.of(arguments[1]), Path.of(arguments[2]));
        errors.forEach(error -> System.err.println(arguments[0] + "/" + error));
        System.exit(errors.isEmpty() ? 0 : 1);
    }

    /** Returns all errors, each beginning with a patch's name. Writes nothing if there is one. */
    static List<String> run(Path patches, Path sources, Path copies) throws IOException {
        Patcher patcher = new Patcher(sources);
        patcher.refuseUnknown(patches);
        for (Defect defect : Defect.values()) {
            patcher.apply(defect, patches);
        }
        if (patcher.errors.isEmpty()) {
            patcher.write(copies.resolve(ROOT_PACKAGE));
        }
        return patcher.errors;
    }

    private void refuseUnknown(Path patches) throws IOException {
        List<String> known =
                Arrays.stream(Defect.values()).map(Patcher::fileName).toList();
        try (Stream<Path> files = Files.list(patches)) {
            files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(SUFFIX) && !known.contains(name))
                    .sorted()
                    .forEach(name -> errors.add(name + " has no constant in " + Defect.class.getName()));
        }
    }

    private static String fileName(Defect defect) {
        return defect.key() + SUFFIX;
    }

    private void apply(Defect defect, Path patches) throws IOException {
        String name = fileName(defect);
        String condition = Defect.class.getName() + "." + defect.name() + ".isOn()";
        try {
            Checks.require(Files.exists(patches.resolve(name)), "%s is missing", name);
            for (Patch.Hunk hunk : Patch.parse(name, Files.readString(patches.resolve(name)), condition)) {
                sourceOf(hunk).apply(hunk);
            }
        } catch (IllegalArgumentException e) {
            errors.add(String.valueOf(e.getMessage()));
        }
    }

    private PatchedSource sourceOf(Patch.Hunk hunk) throws IOException {
        PatchedSource source = patched.get(hunk.file());
        if (source == null) {
            Path file = sources.resolve(hunk.file());
            Checks.require(Files.isRegularFile(file), "%s is stale: %s does not exist", hunk.patch(), hunk.file());
            source = new PatchedSource(Files.readString(file));
            patched.put(hunk.file(), source);
        }
        return source;
    }

    private void write(Path copies) throws IOException {
        for (Map.Entry<String, PatchedSource> each : patched.entrySet()) {
            Path copy = copies.resolve(each.getKey());
            Files.createDirectories(copy.getParent());
            Files.writeString(copy, each.getValue().text());
        }
    }
}
