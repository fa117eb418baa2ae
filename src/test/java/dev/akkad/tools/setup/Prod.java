package dev.akkad.tools.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.it.cluster.Shell;
import dev.akkad.tools.cli.Akkadutl;
import dev.akkad.tools.session.Io;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bouncycastle.cert.X509CertificateHolder;

/** An operator's directory, and the commands for it. */
record Prod(Path root) {
    record Result(int code, String output) {}

    /** What release 0.2.0 has written for three members, with a backup outside the directories that systemd hides. */
    static Prod released(Path parent) throws IOException {
        String site = "src/test/resources/released-sites/f81ed710.tar.gz";
        List<String> unpack = List.of("tar", "xf", site, "-C", parent.toString(), "--exclude=data", "prod");
        Shell.run(Duration.ofMinutes(1), Map.of(), unpack).ok();
        Prod prod = new Prod(parent.resolve("prod"));
        for (String folder : List.of("admin", "n1", "n2", "n3")) {
            prod.replace(folder + "/backup.yml", "/var/tmp/akkad-sample", "/mnt");
        }
        return prod;
    }

    /** @param line a command without its first argument, the directory */
    Result attempt(String line) throws InterruptedException {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        words.add(1, root.toString());
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(output, true, UTF_8);
        int code = Akkadutl.run("akkadutl", words, new Io(InputStream.nullInputStream(), out, out, false));
        return new Result(code, output.toString(UTF_8));
    }

    String run(String line) throws InterruptedException {
        Result result = attempt(line);
        assertThat(result.code()).as(result.output()).isZero();
        return result.output();
    }

    Path path(String file) {
        return root.resolve(file);
    }

    void append(String file, String line) throws IOException {
        Files.writeString(path(file), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    void replace(String file, String old, String next) throws IOException {
        assertThat(path(file)).content().contains(old);
        Files.writeString(path(file), Files.readString(path(file)).replace(old, next));
    }

    String get(String file, String key) throws IOException {
        return SettingsText.read(new Draft(root), file).orEmpty(key);
    }

    X509CertificateHolder certificate(String file) throws IOException {
        return Certificates.read(new Draft(root), file);
    }

    BigInteger serial(String file) throws IOException {
        return certificate(file).getSerialNumber();
    }

    Set<BigInteger> revokedAt(String member) throws IOException {
        return Certificates.revokedIn(new Draft(root), member + "/" + Folders.REVOCATIONS);
    }
}
