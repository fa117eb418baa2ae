package dev.akkad.embed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The promise to programs: {@code embed/api.txt} may gain lines, and never loses or changes one. */
final class PublicApiTest {
    private static final Path RECORDED = Path.of("src/test/resources/embed/api.txt");
    private static final List<String> PROMISED =
            List.of("dev.akkad.embed", "dev.akkad.embed.jetcd", "dev.akkad.embed.junit", "dev.akkad.embed.sim");

    @Test
    void theApiIsAsRecorded() throws IOException, ClassNotFoundException {
        assertThat(signatures()).containsExactlyInAnyOrderElementsOf(Files.readAllLines(RECORDED));
    }

    @Test
    void butForGrpcItNamesNoTypeButOfTheJdkAndJunit() throws IOException, ClassNotFoundException {
        Pattern type = Pattern.compile("\\b[a-z]+(\\.[a-z]+)+(?=\\.[A-Z])");

        Stream<String> forAll = signatures().stream().filter(line -> !line.contains("SimulatedGrpc"));

        assertThat(type.matcher(forAll.collect(Collectors.joining("\n")))
                        .results()
                        .map(found -> found.group()))
                .isNotEmpty()
                .allMatch(name -> name.startsWith("java.") || name.startsWith("org.junit.") || PROMISED.contains(name));
    }

    private static List<String> signatures() throws IOException, ClassNotFoundException {
        List<String> signatures = new ArrayList<>();
        for (String name : PROMISED) {
            try (Stream<Path> files = Files.list(Path.of("src/main/java", name.split("\\.")))) {
                for (Path file : files.filter(
                                each -> each.getFileName().toString().matches("\\w+\\.java"))
                        .toList()) {
                    add(Class.forName(name + "." + file.getFileName().toString().replace(".java", "")), signatures);
                }
            }
        }
        return signatures;
    }

    private static void add(Class<?> type, List<String> signatures) {
        if (!Modifier.isPublic(type.getModifiers())) {
            return;
        }
        signatures.add(type.toGenericString() + " extends " + type.getSuperclass());
        Arrays.stream(type.getInterfaces()).forEach(each -> signatures.add(type.getName() + " is " + each.getName()));
        Arrays.stream(type.getConstructors()).map(Constructor::toGenericString).forEach(signatures::add);
        Arrays.stream(type.getFields()).map(Field::toGenericString).forEach(signatures::add);
        for (Method method : type.getDeclaredMethods()) {
            if (Modifier.isPublic(method.getModifiers())) {
                Object preset = method.getDefaultValue();
                signatures.add(method.toGenericString().replace("synchronized ", "")
                        + (preset == null ? "" : " default " + text(preset)));
            }
        }
        Arrays.stream(type.getDeclaredClasses()).forEach(nested -> add(nested, signatures));
    }

    private static String text(Object preset) {
        return preset instanceof Object[] objects
                ? Arrays.toString(objects)
                : preset instanceof int[] numbers ? Arrays.toString(numbers) : preset.toString();
    }
}
