package dev.akkad.startup.jars;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

class PlainRecordsTest {
    public record Every(
            boolean truth,
            byte tiny,
            char letter,
            short small,
            int number,
            long large,
            float single,
            double twice,
            @Nullable String text) {}

    public record Empty() {}

    public record Own(int number) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Own own && own.number % 2 == number % 2;
        }

        @Override
        public int hashCode() {
            return ("odd: " + number % 2).hashCode();
        }
    }

    @Test
    void theResultsAreThoseOfJava() throws Exception {
        Object[] usual = {true, (byte) -1, 'a', (short) -2, 3, 1L << 40, 0.0f, 0.0, "text"};
        Object[] others = {false, (byte) 1, 'b', (short) 2, 4, 1L << 41, -0.0f, Double.NaN, null};
        List<Object[]> samples = new ArrayList<>(List.of(usual, others));
        for (int i = 0; i < usual.length; i++) {
            Object[] oneDiffers = usual.clone();
            oneDiffers[i] = others[i];
            samples.add(oneDiffers);
        }
        Class<?> plain = rewritten(Every.class);

        for (Object[] left : samples) {
            assertThat(make(plain, left).hashCode())
                    .isEqualTo(make(Every.class, left).hashCode());
            for (Object[] right : samples) {
                assertThat(make(plain, left).equals(make(plain, right)))
                        .isEqualTo(make(Every.class, left).equals(make(Every.class, right)));
            }
        }
    }

    @Test
    void aRecordWithoutComponentsEqualsOnlyItsLike() throws Exception {
        Class<?> plain = rewritten(Empty.class);
        Object empty = make(plain);

        assertThat(empty.equals(make(plain))).isTrue();
        assertThat(empty.equals(new Object())).isFalse();
        assertThat(empty.equals(null)).isFalse();
        assertThat(empty.hashCode()).isEqualTo(new Empty().hashCode());
    }

    @Test
    void onlyToStringIsLeftToTheFactory() throws IOException {
        ClassNode plain = new ClassNode();
        new ClassReader(PlainRecords.rewrite(classFile(Every.class))).accept(plain, 0);

        assertThat(plain.methods)
                .filteredOn(method ->
                        Stream.of(method.instructions.toArray()).anyMatch(InvokeDynamicInsnNode.class::isInstance))
                .extracting(method -> method.name)
                .containsExactly("toString");
    }

    @Test
    void explicitMethodsStay() throws IOException {
        assertThat(PlainRecords.rewrite(classFile(Own.class))).isEqualTo(classFile(Own.class));
    }

    private static Object make(Class<?> type, Object... components) throws ReflectiveOperationException {
        return type.getConstructors()[0].newInstance(components);
    }

    private static byte[] classFile(Class<?> type) throws IOException {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return in.readAllBytes();
        }
    }

    private static Class<?> rewritten(Class<?> type) throws IOException {
        byte[] bytes = PlainRecords.rewrite(classFile(type));
        return new ClassLoader(type.getClassLoader()) {
            final Class<?> defined = defineClass(type.getName(), bytes, 0, bytes.length);
        }.defined;
    }
}
