package dev.akkad.tools.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.store.level.Checksums;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.pki.Authority;
import dev.akkad.tools.pki.KeyedCertificate;
import dev.akkad.tools.session.Session;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code akkadctl kubernetes secrets}, a Job that runs before each installation and upgrade. What it generates is in
 * none of Helm's revisions, so neither a rollback nor a second rendering changes it.
 */
public final class Secrets {
    private static final Duration AUTHORITY_LIFETIME = Duration.ofDays(7_300);
    private static final int PASSWORD_BYTES = 16;
    private static final int CONFLICTS_MAX = 20;
    private static final String CERTIFICATE = "tls.crt";
    private static final String KEY = "tls.key";
    private static final String REQUEST = "checksum/request";
    private static final ObjectMapper JSON = new ObjectMapper();

    @FunctionalInterface
    private interface Filling {
        void fill(ObjectNode secret) throws IOException;
    }

    private final Release release;
    private final PodLog log;

    /** As {@code templates/secrets.yaml} writes it. */
    private final JsonNode wanted;

    private Secrets(Release release, JsonNode wanted, PodLog log) {
        this.release = release;
        this.wanted = wanted;
        this.log = log;
    }

    public static void run(Session session) throws Failure, IOException {
        session.requireWords(1, "kubernetes secrets expects one argument: what to generate, in JSON");
        Release release = Release.ofThisPod();
        if (release.read().exists()) {
            release.update(unchanged -> {}); // which protects it from pruning
        }
        new Secrets(release, JSON.readTree(session.word(0)), new PodLog(session.io())).provideAll();
    }

    private void provideAll() throws IOException {
        for (String side : List.of("peer", "client")) {
            for (JsonNode request : wanted.path(side)) {
                JsonNode authority = provide(side + "-ca", secret -> {
                    if (text(secret, KEY).isEmpty()) {
                        put(
                                secret,
                                Authority.create(secret.at("/metadata/name").asText(), "RSA", AUTHORITY_LIFETIME)
                                        .own());
                    }
                });
                provide(request.path("role").asText(), secret -> issue(secret, request, authority));
            }
        }
        if (wanted.path("password").asBoolean()) {
            provide("root-password", Secrets::drawPassword);
        }
    }

    private JsonNode provide(String suffix, Filling filling) throws IOException {
        String name = release.name() + "-" + suffix;
        for (int i = 0; i < CONFLICTS_MAX; i++) {
            ObjectNode found = release.namespace().findOrDraft("secrets", name);
            ObjectNode secret = found.deepCopy();
            Namespace.protect(secret);
            filling.fill(secret);
            if (secret.equals(found) || release.namespace().save("secrets", secret)) {
                log.say((secret.path("data").equals(found.path("data")) ? "kept " : "generated ") + name);
                return secret;
            }
        }
        throw new IOException("the secret " + name + " keeps changing");
    }

    private static void drawPassword(ObjectNode secret) {
        if (text(secret, "password").isEmpty()) {
            byte[] random = new byte[PASSWORD_BYTES];
            new SecureRandom().nextBytes(random);
            put(secret, "password", HexFormat.of().formatHex(random));
        }
    }

    /** Only if the request has changed. Its checksum is as the templates of older releases computed it. */
    private void issue(ObjectNode secret, JsonNode request, JsonNode authoritySecret) throws IOException {
        String trusted = text(authoritySecret, CERTIFICATE);
        byte[] asked = JSON.writeValueAsBytes(List.of(request, wanted.path("days"), wanted.path("renewal"), trusted));
        String checksum = HexFormat.of().formatHex(Checksums.sha256().digest(asked));
        ObjectNode annotations = secret.withObject("/metadata/annotations");
        if (annotations.path(REQUEST).asText().equals(checksum)
                && !text(secret, KEY).isEmpty()) {
            return;
        }
        Authority authority = Authority.parse(
                trusted,
                text(authoritySecret, KEY),
                "the secret " + authoritySecret.at("/metadata/name").asText());
        List<String> hosts = new ArrayList<>();
        Stream.of("dns", "ips").forEach(kind -> request.path(kind).forEach(host -> hosts.add(host.asText())));
        long days = Math.min(
                wanted.path("days").asLong(),
                Duration.between(Instant.now(), authority.expiry())
                        .minusMinutes(1)
                        .toDays());
        put(
                secret,
                authority.issue(
                        request.path("cn").asText(), Authority.Use.BOTH, hosts, Duration.ofDays(Math.max(1, days))));
        put(secret, "ca.crt", trusted);
        annotations.put(REQUEST, checksum);
    }

    private static String text(JsonNode secret, String key) {
        return new String(
                Base64.getDecoder().decode(secret.path("data").path(key).asText()), StandardCharsets.UTF_8);
    }

    private static void put(ObjectNode secret, KeyedCertificate certificate) throws IOException {
        secret.put("type", secret.path("type").asText("kubernetes.io/tls"));
        put(secret, CERTIFICATE, certificate.certificatePem());
        put(secret, KEY, certificate.keyPem());
    }

    private static void put(ObjectNode secret, String key, String text) {
        secret.withObject("/data").put(key, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    }
}
