package dev.akkad.server.config;

import dev.akkad.base.Checks;
import dev.akkad.base.input.FileText;
import dev.akkad.base.input.GoDuration;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.member.client.auth.AuthSettings;
import dev.akkad.member.client.auth.Jwt;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads {@code --auth-token}, {@code --auth-token-ttl} and {@code --bcrypt-cost}. */
final class AuthFlags {
    private static final Duration JWT_TTL = Duration.ofMinutes(5);
    private static final Set<String> JWT_OPTIONS = Set.of("pub-key", "priv-key", "sign-method", "ttl");
    private static final int COST_MIN = 4;
    private static final int COST_MAX = 31;

    private AuthFlags() {}

    /** @throws StartupException if the token options or key files are unusable */
    static AuthSettings read(FlagValues values, List<String> warnings) {
        long cost = values.number("bcrypt-cost");
        if (cost < COST_MIN || cost > COST_MAX) {
            warnings.add("--bcrypt-cost=" + cost + " (expected: 4..31): using " + AuthSettings.DEFAULT.bcryptCost()
                    + " instead");
            cost = AuthSettings.DEFAULT.bcryptCost();
        }
        long ttl = values.number("auth-token-ttl");
        String spec = values.text("auth-token");
        boolean hasTokens = !spec.split(",", -1)[0].isEmpty();
        if (!hasTokens) {
            warnings.add("--auth-token is empty: users can authenticate only by certificate");
        }
        Checks.require(
                !values.bool("initial-auth") || values.bool("client-cert-auth"),
                "--initial-auth needs --client-cert-auth and --trusted-ca-file, by which root is known");
        return new AuthSettings(
                (int) cost,
                ttl == 0 ? AuthSettings.DEFAULT.tokenTtlSeconds() : ttl,
                jwt(spec, warnings),
                hasTokens,
                values.bool("initial-auth"));
    }

    private static Optional<Jwt> jwt(String spec, List<String> warnings) {
        String[] parts = spec.split(",", -1);
        return switch (parts[0]) {
            case "simple", "" -> Optional.empty();
            case "jwt" -> Optional.of(jwt(options(spec, parts), warnings));
            default -> throw refused(spec, "not known (expected: simple, or jwt and its options)");
        };
    }

    private static Map<String, String> options(String spec, String[] parts) {
        Map<String, String> options = new LinkedHashMap<>();
        for (int i = 1; i < parts.length; i++) {
            int equals = parts[i].indexOf('=');
            String name = equals < 0 ? parts[i] : parts[i].substring(0, equals);
            if (equals < 0) {
                throw refused(
                        spec, "'" + parts[i] + "' is not an option (expected: sign-method, priv-key, pub-key, ttl)");
            }
            if (options.put(name, parts[i].substring(equals + 1)) != null) {
                throw refused(spec, name + " is given twice");
            }
        }
        if (!options.containsKey("sign-method")) {
            throw refused(spec, "sign-method is missing");
        }
        return options;
    }

    private static Jwt jwt(Map<String, String> options, List<String> warnings) {
        options.keySet().stream()
                .filter(name -> !JWT_OPTIONS.contains(name))
                .forEach(name -> warnings.add("unknown JWT option " + name + " is ignored"));
        String method = options.getOrDefault("sign-method", "");
        String privateKey = options.getOrDefault("priv-key", "");
        String publicKey = options.getOrDefault("pub-key", "");
        long ttlSeconds;
        try {
            ttlSeconds = ttlSeconds(options.getOrDefault("ttl", ""), warnings);
            JwtKeys.requireOptions(method, !privateKey.isEmpty(), !publicKey.isEmpty());
        } catch (IllegalArgumentException e) {
            throw StartupException.settings("--auth-token=jwt: " + e.getMessage());
        }
        try {
            return new Jwt(JwtKeys.signer(method, file(privateKey), file(publicKey)), ttlSeconds);
        } catch (IllegalArgumentException | IOException e) { // the key's file may be missing or half written
            throw StartupException.refused("--auth-token=jwt: " + e.getMessage());
        }
    }

    private static long ttlSeconds(String text, List<String> warnings) {
        long seconds = (text.isEmpty() ? JWT_TTL : GoDuration.parse(text)).toSeconds();
        if (seconds <= 0) {
            warnings.add("--auth-token=jwt: with ttl=" + text + " tokens expire at once");
        }
        return seconds;
    }

    private static byte @Nullable [] file(String path) throws IOException {
        try {
            return path.isEmpty() ? null : Files.readAllBytes(TypedPaths.of(path));
        } catch (IOException e) {
            throw new IOException("cannot read " + path + ": " + FileText.of(e), e);
        }
    }

    private static StartupException refused(String spec, String reason) {
        return StartupException.settings("--auth-token=" + spec + ": " + reason);
    }
}
