package dev.akkad.tools.backup.storage;

import dev.akkad.base.input.FileText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/** Uploads an object of unknown length: in one request, or in parts. Closing aborts it unless it was published. */
final class S3Upload extends OutputStream {
    private static final int PART_BYTES = 8 << 20;

    /** Parts grow after each so many, because an object has at most 10,000. */
    private static final int PARTS_OF_ONE_SIZE = 2_000;

    private static final int PRECONDITION_FAILED = 412;
    private static final int NOT_IMPLEMENTED = 501;
    private static final int NOT_MODIFIED = 304;
    private static final int BAD_REQUEST = 400;
    private static final Pattern UNSUPPORTED =
            Pattern.compile("notimplemented|unsupportedheader|if-none-match|conditional");
    private static final Pattern OTHER_HEADERS = Pattern.compile("md5|encryption|kms");

    private final S3Connection connection;
    private final String bucket;
    private final String key;
    private final Consumer<String> log;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private final List<CompletedPart> parts = new ArrayList<>();
    private @Nullable String uploadId;
    private boolean isPublished;

    S3Upload(S3Connection connection, String bucket, String key, Consumer<String> log) {
        this.connection = connection;
        this.bucket = bucket;
        this.key = key;
        this.log = log;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            if (room() == 0) {
                uploadPart();
            }
            int piece = Math.min(length - done, room());
            buffer.write(bytes, offset + done, piece);
            done += piece;
        }
    }

    private int room() {
        return PART_BYTES * (1 + parts.size() / PARTS_OF_ONE_SIZE) - buffer.size();
    }

    private void uploadPart() throws IOException {
        if (uploadId == null) {
            uploadId = call(s3 -> s3.createMultipartUpload(create -> create.bucket(bucket)
                            .key(key)
                            .serverSideEncryption(connection.encryption())
                            .ssekmsKeyId(connection.kmsKey())))
                    .uploadId();
        }
        byte[] bytes = buffer.toByteArray();
        int number = parts.size() + 1;
        String tag = call(s3 -> s3.uploadPart(
                        part -> part.bucket(bucket)
                                .key(key)
                                .uploadId(uploadId)
                                .partNumber(number)
                                .contentMD5(Md5Utils.md5AsBase64(bytes)),
                        RequestBody.fromBytes(bytes)))
                .eTag();
        parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        buffer.reset();
    }

    /** Returns false if the object exists. */
    boolean publish() throws IOException {
        if (uploadId != null) {
            uploadPart();
        }
        isPublished = call(s3 -> publish(s3, "*"));
        return isPublished;
    }

    private boolean publish(S3Client s3, @Nullable String ifNoneMatch) {
        try {
            if (uploadId == null) {
                byte[] bytes = buffer.toByteArray();
                s3.putObject(
                        put -> put.bucket(bucket)
                                .key(key)
                                .ifNoneMatch(ifNoneMatch)
                                .serverSideEncryption(connection.encryption())
                                .ssekmsKeyId(connection.kmsKey())
                                .contentMD5(Md5Utils.md5AsBase64(bytes)),
                        RequestBody.fromBytes(bytes));
            } else {
                s3.completeMultipartUpload(complete -> complete.bucket(bucket)
                        .key(key)
                        .uploadId(uploadId)
                        .ifNoneMatch(ifNoneMatch)
                        .multipartUpload(all -> all.parts(parts)));
            }
            return true;
        } catch (S3Exception e) {
            if (ifNoneMatch != null && refusesConditions(e)) {
                return publish(s3, null); // like a server that ignores the header, of which a run warns
            }
            if (e.statusCode() != PRECONDITION_FAILED && e.statusCode() != NOT_MODIFIED) {
                throw e;
            }
            return false;
        }
    }

    /**
     * Providers say so by the status, by the code, or only by naming the header. They refuse a write's other headers
     * with the same status, but then name those.
     */
    static boolean refusesConditions(S3Exception e) {
        AwsErrorDetails details = e.awsErrorDetails();
        String text = (details.errorCode() + " " + details.errorMessage()).toLowerCase(Locale.ROOT);
        boolean isUnsupported = e.statusCode() == NOT_IMPLEMENTED
                || e.statusCode() == BAD_REQUEST && UNSUPPORTED.matcher(text).find();
        return isUnsupported && !OTHER_HEADERS.matcher(text).find();
    }

    private <T> T call(Function<S3Client, T> request) throws IOException {
        return connection.call("s3://" + bucket + "/" + key, request);
    }

    @Override
    public void close() {
        try {
            if (uploadId != null && !isPublished) {
                call(s3 -> s3.abortMultipartUpload(
                        abort -> abort.bucket(bucket).key(key).uploadId(uploadId)));
            }
        } catch (IOException e) {
            log.accept("warning: cannot abort an upload, whose parts stay until retention can: " + FileText.of(e));
        }
    }
}
