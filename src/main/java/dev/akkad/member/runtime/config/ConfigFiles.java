package dev.akkad.member.runtime.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;

/** Sets of configuration files. Parsing them is a tenth of a start, so the build stores each set in akkad.jar. */
public enum ConfigFiles {
    OVERRIDES("akkad-member.conf"),
    DEFAULTS("reference.conf"),
    /** Without those of remoting, whose serializers Akka would create in vain. */
    LOCAL_DEFAULTS("reference.conf");

    private static final String REMOTING =
            ".*/(akka-(cluster|coordination|distributed-data|persistence-query|remote|stream)|ssl-config)[^/]*!/[^/]*";

    private final String file;

    ConfigFiles(String file) {
        this.file = file;
    }

    /** The jar's entry that holds the {@link BinaryConfig}. */
    public String entry() {
        return "dev/akkad/member/runtime/config/".concat(name());
    }

    /** Parses the files if the classes are not in akkad.jar, as in unit tests. */
    public Config load() {
        ClassLoader loader = ConfigFiles.class.getClassLoader();
        try (InputStream stored = loader.getResourceAsStream(entry())) {
            return stored == null ? parse(loader) : BinaryConfig.decode(stored.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /** Ignores system properties and the environment, which may be the build's. */
    public Config parse(ClassLoader loader) throws IOException {
        Config merged = ConfigFactory.empty();
        for (URL url : Collections.list(loader.getResources(file))) {
            if (this != LOCAL_DEFAULTS || !url.getPath().matches(REMOTING)) {
                merged = merged.withFallback(ConfigFactory.parseURL(url));
            }
        }

        if (this != OVERRIDES) { // Akka's reference.conf includes it, which fails from a URL
            merged = merged.withFallback(ConfigFactory.parseResources(loader, "version.conf"));
        }
        return merged.resolve(ConfigResolveOptions.noSystem());
    }
}
