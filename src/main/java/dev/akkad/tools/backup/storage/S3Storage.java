package dev.akkad.tools.backup.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.Part;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Objects under a prefix of a bucket. */
final class S3Storage implements Storage {
    private static final int RANGE_NOT_SATISFIABLE = 416;

    private final S3Connection connection;
    private final String bucket;
    private final String prefix;
    private final Consumer<String> log;

    /** @param prefix empty, or ends in a slash */
    S3Storage(S3Connection connection, String bucket, String prefix, Consumer<String> log) {
        this.connection = connection;
        this.bucket = bucket;
        this.prefix = prefix;
        this.log = log;
    }

    @Override
    public Map<String, Long> list() throws IOException {
        return connection.call(toString(), s3 -> {
            Map<String, Long> objects = new TreeMap<>();
            s3.listObjectsV2Paginator(list -> list.bucket(bucket).prefix(prefix))
                    .contents()
                    .forEach(object -> objects.put(object.key().substring(prefix.length()), object.size()));
            return objects;
        });
    }

    @Override
    public InputStream open(String name) throws IOException {
        return new S3Download(
                this + name,
                from -> connection.call(this + name, s3 -> get(s3, name, from == 0 ? null : "bytes=" + from + "-")));
    }

    @Override
    public byte[] head(String name, int bytes) throws IOException {
        return connection.call(this + name, s3 -> {
            try (ResponseInputStream<GetObjectResponse> in = get(s3, name, "bytes=0-" + (bytes - 1))) {
                byte[] head = in.readNBytes(bytes);
                if (head.length
                        < Math.min(
                                bytes, Objects.requireNonNullElse(in.response().contentLength(), 0L))) {
                    throw new IOException("the download broke off");
                }
                return head;
            } catch (S3Exception e) {
                if (e.statusCode() != RANGE_NOT_SATISFIABLE) {
                    throw e;
                }
                return new byte[0];
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private ResponseInputStream<GetObjectResponse> get(S3Client s3, String name, @Nullable String range) {
        return s3.getObject(get -> get.bucket(bucket).key(prefix + name).range(range));
    }

    @Override
    public boolean create(String name, Content content) throws IOException {
        try (S3Upload upload = new S3Upload(connection, bucket, prefix + name, log)) {
            content.writeTo(upload);
            return upload.publish();
        }
    }

    /** The calls that delete name an object and an upload that do not exist: the permission is checked first. */
    @Override
    public List<Right> missingRights(String probe, boolean deletes) {
        String absent = prefix + probe + "-absent";
        Map<Right, Attempt> attempts = new LinkedHashMap<>();
        attempts.put(
                new Right("s3:ListBucket", false),
                call(s3 -> s3.listObjectsV2(
                        list -> list.bucket(bucket).prefix(prefix).maxKeys(1))));
        attempts.put(new Right("s3:PutObject", false), () -> create(probe, out -> {}));
        attempts.put(new Right("s3:GetObject", false), () -> head(probe, 1));
        if (deletes) {
            attempts.put(
                    new Right("s3:DeleteObject", true),
                    call(s3 -> s3.deleteObject(delete -> delete.bucket(bucket).key(absent))));
            attempts.put(
                    new Right("s3:ListBucketMultipartUploads", true),
                    call(s3 ->
                            s3.listMultipartUploads(list -> list.bucket(bucket).prefix(prefix))));
            attempts.put(
                    new Right("s3:ListMultipartUploadParts", true),
                    call(s3 ->
                            s3.listParts(list -> list.bucket(bucket).key(absent).uploadId(probe))));
        }
        attempts.put(
                new Right("s3:AbortMultipartUpload", true),
                call(s3 -> s3.abortMultipartUpload(
                        abort -> abort.bucket(bucket).key(absent).uploadId(probe))));
        return attempts.entrySet().stream()
                .filter(attempt -> isDenied(attempt.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private interface Attempt {
        Object run() throws IOException;
    }

    private Attempt call(Function<S3Client, Object> request) {
        return () -> connection.call(toString(), request);
    }

    private static boolean isDenied(Attempt attempt) {
        try {
            attempt.run();
            return false;
        } catch (IOException e) {
            return e instanceof AccessDeniedException;
        }
    }

    @Override
    public void delete(String name) throws IOException {
        try {
            connection.call(
                    this + name,
                    s3 -> s3.deleteObject(delete -> delete.bucket(bucket).key(prefix + name)));
        } catch (NoSuchFileException e) {
            // AWS reports success here; some other servers do not.
        }
    }

    @Override
    public void abortUploads(Instant idleSince, Predicate<String> isOurs) throws IOException {
        List<MultipartUpload> stale = connection.call(
                toString(),
                s3 -> s3
                        .listMultipartUploadsPaginator(
                                list -> list.bucket(bucket).prefix(prefix))
                        .uploads()
                        .stream()
                        .filter(upload -> upload.key().startsWith(prefix)
                                && isOurs.test(upload.key().substring(prefix.length())))
                        .filter(upload -> lastProgress(s3, upload)
                                .filter(idleSince::isAfter)
                                .isPresent())
                        .toList());
        for (MultipartUpload upload : stale) {
            connection.call(
                    toString(),
                    s3 -> s3.abortMultipartUpload(
                            abort -> abort.bucket(bucket).key(upload.key()).uploadId(upload.uploadId())));
        }
    }

    /** Not every server says when an upload began. */
    private Optional<Instant> lastProgress(S3Client s3, MultipartUpload upload) {
        Stream<Part> parts = s3
                .listPartsPaginator(
                        list -> list.bucket(bucket).key(upload.key()).uploadId(upload.uploadId()))
                .parts()
                .stream();
        return Stream.concat(Stream.ofNullable(upload.initiated()), parts.map(Part::lastModified))
                .max(Comparator.naturalOrder());
    }

    @Override
    public void close() {
        connection.close();
    }

    @Override
    public boolean isBucket() {
        return true;
    }

    @Override
    public String toString() {
        return "s3://" + bucket + "/" + prefix;
    }
}
