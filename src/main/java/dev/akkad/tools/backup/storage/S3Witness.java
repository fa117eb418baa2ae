package dev.akkad.tools.backup.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/** A witness under a prefix of a bucket. A write is sent once, and never without its condition. */
final class S3Witness implements WitnessObjects {
    /** The SDK opens its sockets on the caller's thread, but does not say for which request. */
    private static final ThreadLocal<GrowingTimeout> TIMEOUT = new ThreadLocal<>();

    private enum Answer {
        CREATED,
        CONFLICT,
        CONDITION_REFUSED
    }

    private final S3Settings settings;
    private final String bucket;
    private final String prefix;
    private final GrowingTimeout reads;
    private final GrowingTimeout writes;
    private @Nullable S3Connection connection;

    S3Witness(S3Settings settings, Targets.Bucket target, Duration firstTimeout) {
        this.settings = settings;
        this.bucket = target.name();
        this.prefix = target.prefix();
        this.reads = new GrowingTimeout(firstTimeout);
        this.writes = new GrowingTimeout(firstTimeout);
    }

    @Override
    public void createFolder(String folder) {}

    @Override
    public boolean create(String name, String content) throws IOException {
        S3Connection open = connection();
        Answer answer = call(writes, name, s3 -> put(s3, open, name, content.getBytes(UTF_8)));
        if (answer == Answer.CONDITION_REFUSED) {
            throw new IOException(this + " cannot be a witness: the storage refuses writes with If-None-Match");
        }
        // The other write may yet fail. Also, MinIO drops the connection after a 412 without saying so, and only a read
        // may be repeated when it finds that out.
        if (answer == Answer.CONFLICT && read(name).isEmpty()) {
            throw new IOException(this + name + ": another write is under way");
        }
        return answer == Answer.CREATED;
    }

    private Answer put(S3Client s3, S3Connection open, String name, byte[] bytes) {
        try {
            s3.putObject(
                    put -> put.bucket(bucket)
                            .key(prefix + name)
                            .ifNoneMatch("*")
                            .serverSideEncryption(open.encryption())
                            .ssekmsKeyId(open.kmsKey())
                            .contentMD5(Md5Utils.md5AsBase64(bytes)),
                    RequestBody.fromBytes(bytes));
            return Answer.CREATED;
        } catch (S3Exception e) {
            if (S3Upload.refusesConditions(e)) {
                return Answer.CONDITION_REFUSED;
            }
            return switch (e.statusCode()) {
                case HttpURLConnection.HTTP_PRECON_FAILED,
                        HttpURLConnection.HTTP_NOT_MODIFIED,
                        HttpURLConnection.HTTP_CONFLICT -> Answer.CONFLICT;
                default -> throw e;
            };
        }
    }

    @Override
    public Optional<String> read(String name) throws IOException {
        try {
            return Optional.of(fetch(name, s3 -> {
                try (InputStream in = s3.getObject(get -> get.bucket(bucket).key(prefix + name))) {
                    return new String(in.readNBytes(OBJECT_BYTES_MAX), UTF_8);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    @Override
    public Set<String> list() throws IOException {
        return fetch("", s3 -> {
            Set<String> names = new HashSet<>();
            s3.listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix))
                    .contents()
                    .forEach(object -> WitnessObjects.add(names, object.key().substring(prefix.length())));
            return names;
        });
    }

    /** A read gets a second try, so that one slow answer does not make the witness unreachable. */
    private <T> T fetch(String name, Function<S3Client, T> request) throws IOException {
        try {
            return call(reads, name, request);
        } catch (NoSuchFileException e) {
            throw e;
        } catch (IOException e) {
            return call(reads, name, request);
        }
    }

    private <T> T call(GrowingTimeout timeout, String name, Function<S3Client, T> request) throws IOException {
        S3Connection open = connection();
        TIMEOUT.set(timeout);
        long startNanos = System.nanoTime();
        try {
            return open.call(this + name, request);
        } finally {
            timeout.observe(Duration.ofNanos(System.nanoTime() - startNanos));
        }
    }

    /** Not before the first request, because the search for credentials may need the network, and may fail. */
    private synchronized S3Connection connection() throws IOException {
        if (connection == null) {
            connection = new S3Connection(
                    settings, () -> Objects.requireNonNull(TIMEOUT.get()).millis());
        }
        return connection;
    }

    @Override
    public String toString() {
        return "s3://" + bucket + "/" + prefix;
    }
}
