package dev.akkad.bench.compare.process;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A server that is measured.
 *
 * @param program takes etcd's flags
 * @param flags beyond those that name a member and its addresses
 * @param javaOptions for akkad's JVM
 * @param wrapper a command that replaces itself with the program
 */
public record Product(String name, Path program, List<String> flags, String javaOptions, List<String> wrapper) {
    public Product(String name, Path program) {
        this(name, program, List.of(), "", List.of());
    }

    public Product withQuota(long bytes) {
        return withFlag("--quota-backend-bytes=" + bytes);
    }

    public Product withFlag(String flag) {
        return new Product(
                name, program, Stream.concat(flags.stream(), Stream.of(flag)).toList(), javaOptions, wrapper);
    }

    public Product withJavaOptions(String options) {
        return new Product(name, program, flags, options, wrapper);
    }

    public Product under(List<String> command) {
        return new Product(name, program, flags, javaOptions, command);
    }

    public boolean isAkkad() {
        return name.equals("akkad");
    }
}
