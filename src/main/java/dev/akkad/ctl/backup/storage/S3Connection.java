package dev.akkad.ctl.backup.storage;

import dev.akkad.input.FileText;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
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

    private final DefaultCredentialsProvider provider =
            DefaultCredentialsProvider.builder().build();
    private final S3Client client;
    private volatile List<String> secrets = List.of();

    /** Each argument may be empty. */
    S3Connection(String endpoint, String region) throws IOException {
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(this::credentials)
                .overrideConfiguration(settings -> settings.apiCallAttemptTimeout(ATTEMPT_TIMEOUT))
                // Many other servers understand neither trailing checksums nor signed chunks.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(settings -> settings.chunkedEncodingEnabled(false));
        if (!endpoint.isEmpty()) {
            // Such servers mostly ignore the region, and EC2's metadata cannot know it.
            builder.endpointOverride(URI.create(endpoint))
                    .forcePathStyle(true)
                    .region(new AwsRegionProviderChain(
                                    new SystemSettingsRegionProvider(),
                                    new AwsProfileRegionProvider(),
                                    () -> Region.US_EAST_1)
                            .getRegion());
        }
        if (!region.isEmpty()) {
            builder.region(Region.of(region));
        }
        try {
            credentials();
        } catch (SdkException e) {
            throw new IOException(
                    "no credentials for S3: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, a profile or"
                            + " a role; --debug shows what was tried",
                    e);
        }
        try {
            this.client = builder.build();
        } catch (SdkException e) {
            throw new IOException("no region for S3: set --s3-region or AWS_REGION", e);
        }
    }

    private AwsCredentials credentials() {
        AwsCredentials current = provider.resolveCredentials();
        secrets = current instanceof AwsSessionCredentials session
                ? List.of(session.sessionToken(), current.secretAccessKey(), current.accessKeyId())
                : List.of(current.secretAccessKey(), current.accessKeyId());
        return current;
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
            boolean isRefusal = Set.of(301, 401, 403, 404).contains(e.statusCode()) && !code.contains("Quota");
            throw isRefusal ? new FileSystemException(url, null, reason) : new IOException(url + ": " + reason);
        } catch (SdkException | UncheckedIOException | IllegalArgumentException e) {
            throw new IOException(url + ": " + redact(FileText.of(e)));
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
