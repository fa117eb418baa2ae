package dev.akkad.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.akkad.sim.options.Fault;
import dev.akkad.sim.options.Setting;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** The names that {@code akkad sim} knows, with the descriptions that the build has put into {@code mutants.jar}. */
public final class Catalog {
    public record Entry(String kind, String name, String description) {}

    private Catalog() {}

    /** @param kind such as {@code mutant} */
    public static String description(String kind, String name) throws IOException {
        return descriptions().getProperty(kind + "." + name, "");
    }

    private static Properties descriptions() throws IOException {
        Properties texts = new Properties();
        try (InputStream in = MutantLoader.runner().getClass().getResourceAsStream("/descriptions.properties")) {
            texts.load(new InputStreamReader(Objects.requireNonNull(in, "mutants.jar has no descriptions"), UTF_8));
        }
        return texts;
    }

    public static List<Entry> entries() throws IOException {
        Properties texts = descriptions();
        List<Entry> entries = new ArrayList<>();
        BiConsumer<String, String> add =
                (kind, name) -> entries.add(new Entry(kind, name, texts.getProperty(kind + "." + name, "")));
        Stream.of(Setting.values()).forEach(each -> add.accept("setting", each.key()));
        Stream.of(Fault.values()).forEach(each -> add.accept("fault", each.key()));
        Stream.of(Scenario.values()).forEach(each -> add.accept("scenario", each.key()));
        Mutant.all().forEach(each -> add.accept("mutant", each.key()));
        return entries;
    }
}
