package dev.akkad.it.cluster;

import dev.akkad.Judges;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/** The server under test. */
public enum Program {
    AKKAD {
        @Override
        public Path executable() {
            return CHECKOUT.resolve("bin/akkad");
        }

        @Override
        public Map<String, String> environment() {
            // Most members of tests live for seconds, too short for the optimizing compiler to pay off.
            return Map.of("AKKAD_JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1");
        }

        @Override
        public String version() {
            return "3.7.5";
        }

        @Override
        String readyLine() {
            return "ready to serve client requests";
        }
    },
    ETCD {
        @Override
        public Path executable() {
            return Judges.etcd();
        }

        @Override
        public Map<String, String> environment() {
            return Map.of("ETCD_LOGGER", "zap", "ETCD_LOG_OUTPUTS", "stderr");
        }

        @Override
        public String version() {
            return Judges.etcdVersion();
        }

        @Override
        String readyLine() {
            return "serving client traffic "; // insecurely, or not
        }
    };

    public static final Path CHECKOUT = Path.of("").toAbsolutePath();

    public abstract Path executable();

    /** Added to the environment of each member. */
    public abstract Map<String, String> environment();

    /** The version of etcd that the member reports. */
    public abstract String version();

    /** Appears in the log once the member serves. */
    abstract String readyLine();

    /** Whether the program under test is etcd 3.5, which lacks some of akkad's features. */
    public static boolean isEtcd35UnderTest() {
        return underTest() == ETCD && Judges.isEtcd35();
    }

    /** {@code -Dakkad.it.program=etcd} validates the tests themselves. */
    public static Program underTest() {
        return valueOf(System.getProperty("akkad.it.program", "akkad").toUpperCase(Locale.ROOT));
    }
}
