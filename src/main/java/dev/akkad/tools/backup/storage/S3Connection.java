package dev.akkad.tools.backup.storage;

import dev.akkad.base.TextFiles;
import dev.akkad.base.input.FileText;
import dev.akkad.base.input.TypedPaths;
import dev.akkad.base.tls.ClientTls;
import dev.akkad.base.tls.TlsException;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntSupplier;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** The SDK's client. Its errors become those that {@link Storage} promises, without credentials in their text. */
final class S3Connection implements Closeable {
    /** Sockets have no time-out for writes. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(2);

    private static final int CONNECT_MILLIS_MAX = 10_000;
    private static final int SILENCE_MILLIS_MAX = 30_000;

    private final DefaultCredentialsProvider provider =
            DefaultCredentialsProvider.builder().build();
    private final S3Client client;
    private final S3Settings given;
    private final @Nullable ClientTls tls;
    private final @Nullable IntSupplier witnessTimeoutMillis;
    private volatile List<String> secrets = List.of();

    S3Connection(S3Settings given) throws IOException {
        this(given, null);
    }

    /**
     * @param witnessTimeoutMillis null for a backup. A witness's connection repeats no request, and leaves the other
     *     traffic of the process without a proxy.
     */
    S3Connection(S3Settings given, @Nullable IntSupplier witnessTimeoutMillis) throws IOException {
        this.witnessTimeoutMillis = witnessTimeoutMillis;
        boolean isWitness = witnessTimeoutMillis != null;
        String endpoint = given.endpoint();
        String region = given.region();
        this.given = given;
        this.tls = trust(given.authority());
        if (!given.proxies().isEmpty()) {
            given.proxies().installPasswords();
            if (!isWitness) {
                given.proxies().install();
            }
        }
        S3ClientBuilder builder = S3Client.builder()
                .httpClient(UrlConnectionHttpClient.create(this::open))
                .forcePathStyle(given.isPathStyle())
                .credentialsProvider(this::credentials)
                .overrideConfiguration(settings -> {
                    settings.apiCallAttemptTimeout(ATTEMPT_TIMEOUT);
                    if (isWitness) {
                        settings.retryStrategy(AwsRetryStrategy.doNotRetry());
                    }
                })
                // Many other servers understand neither trailing checksums nor signed chunks.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(settings -> {
                    settings.chunkedEncodingEnabled(false);
                    if (isWitness) {
                        settings.expectContinueEnabled(false); // it would cost a round trip
                    }
                });
        if (!endpoint.isEmpty()) {
            // Such servers mostly ignore the region, and EC2's metadata cannot know it.
            builder.endpointOverride(URI.create(endpoint))
                    .region(new AwsRegionProviderChain(
                                    new SystemSettingsRegionProvider(),
                                    new AwsProfileRegionProvider(),
                                    () -> Region.US_EAST_1)
                            .getRegion());
        }
        if (!region.isEmpty()) {
            builder.region(Region.of(region));
        }
        if (!given.credentials().isEmpty()) {
            Files.newInputStream(TypedPaths.of(given.credentials())).close();
        }
        try {
            credentials();
        } catch (SdkException e) {
            throw new IOException(
                    !given.credentials().isEmpty()
                            ? given.credentials() + " has no keys under [default]"
                            : "no credentials for S3: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, a profile or"
                                    + " a role; --debug shows what was tried",
                    e);
        }
        try {
            this.client = builder.build();
        } catch (SdkException e) {
            throw new IOException("no region for S3: set --s3-region or AWS_REGION", e);
        }
    }

    private static @Nullable ClientTls trust(String authority) throws IOException {
        try {
            return authority.isEmpty() ? null : new ClientTls(TypedPaths.of(authority), null, null, false);
        } catch (TlsException e) {
            throw new IOException("--s3-cacert or AWS_CA_BUNDLE: " + e.text(), e);
        }
    }

    private HttpURLConnection open(URI url) {
        try {
            HttpURLConnection connection = (HttpURLConnection)
                    (witnessTimeoutMillis == null || given.proxies().isEmpty()
                            ? url.toURL().openConnection()
                            : url.toURL()
                                    .openConnection(given.proxies().select(url).get(0)));
            if (tls != null && connection instanceof HttpsURLConnection secure) {
                secure.setSSLSocketFactory(tls.sockets());
            }
            connection.setConnectTimeout(timeoutOr(CONNECT_MILLIS_MAX));
            connection.setReadTimeout(timeoutOr(SILENCE_MILLIS_MAX));
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int timeoutOr(int backupMillis) {
        return witnessTimeoutMillis == null ? backupMillis : witnessTimeoutMillis.getAsInt();
    }

    /** The value of {@code x-amz-server-side-encryption}; null = none. */
    @Nullable
    String encryption() {
        return given.encryption().isEmpty() ? null : given.encryption();
    }

    @Nullable
    String kmsKey() {
        return given.kmsKey().isEmpty() ? null : given.kmsKey();
    }

    private AwsCredentials credentials() {
        AwsCredentials current = !given.credentials().isEmpty() ? fromFile() : provider.resolveCredentials();
        secrets = current instanceof AwsSessionCredentials session
                ? List.of(session.sessionToken(), current.secretAccessKey(), current.accessKeyId())
                : List.of(current.secretAccessKey(), current.accessKeyId());
        return current;
    }

    /** Read each time, so that they can be replaced. */
    private AwsCredentials fromFile() {
        try (ProfileCredentialsProvider profile = ProfileCredentialsProvider.builder()
                .profileName("default")
                .profileFile(ProfileFile.builder()
                        .content(TextFiles.decode(Files.readAllBytes(TypedPaths.of(given.credentials()))))
                        .type(ProfileFile.Type.CREDENTIALS)
                        .build())
                .build()) {
            return profile.resolveCredentials();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param url names the subject in errors */
    @SuppressWarnings("UnusedException") // the cause's text is not redacted
    <T> T call(String url, Function<S3Client, T> request) throws IOException {
        try {
            return request.apply(client);
        } catch (S3Exception e) {
            AwsErrorDetails details = e.awsErrorDetails();
            String code = Objects.requireNonNullElse(details.errorCode(), "");
            String reason = redact(("HTTP " + e.statusCode() + " " + code + " "
                            + Objects.requireNonNullElse(details.errorMessage(), ""))
                    .strip());
            if (code.equals("NoSuchKey")) {
                throw new NoSuchFileException(url);
            }
            if (code.equals("InvalidObjectState")) {
                throw new ArchivedException(url);
            }
            if (code.equals("AccessDenied")) {
                throw new AccessDeniedException(url, null, reason);
            }
            if (e.statusCode() == HttpURLConnection.HTTP_NOT_IMPLEMENTED && reason.matches("(?i).*md5.*")) {
                throw new IOException(url + ": the storage refuses Content-MD5, which guards every write; choose a"
                        + " general purpose bucket instead of one of S3 Express (" + reason + ")");
            }
            boolean isRefusal = Set.of(301, 401, 403, 404).contains(e.statusCode()) && !code.contains("Quota");
            throw isRefusal ? new FileSystemException(url, null, reason) : new IOException(url + ": " + reason);
        } catch (SdkException | UncheckedIOException | IllegalArgumentException e) {
            String reason = redact(FileText.of(e));
            boolean isUntrusted = reason.contains("PKIX path") || reason.contains("unknown authority");
            throw new IOException(
                    url + ": " + reason + (isUntrusted ? "; name its CA with --s3-cacert or AWS_CA_BUNDLE" : ""));
        }
    }

    private String redact(String text) {
        return secrets.stream()
                .reduce(text, (redacted, secret) -> redacted.replace(secret, "***"))
                .replaceAll("\\s+", " ");
    }

    @Override
    public void close() {
        client.close();
        provider.close();
    }
}
