package dev.akkad.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * Unusual messages, generated from a seed: extreme numbers, odd and long byte strings, empty and long lists, fields
 * that are missing, duplicated, unknown or outside their enum, and the deepest possible nesting.
 */
public final class ExtremeMessages {
    private static final long[] NUMBERS = {0, 1, 2, 3, -1, 9_000_000_000L, Long.MAX_VALUE, Long.MIN_VALUE};
    private static final int[] ENUMS = {0, 1, 2, 3, 4, 99, -1};
    private static final int[] COUNTS = {0, 1, 1, 1, 2, 3, 20, 128, 129};
    private static final int[] LEVELS = {2, 3, 49, 50, 51, 127, 128, 129, 130, 300};
    private static final int UNKNOWN_FIELD = 1234;
    private static final int LONG_BYTES = 70_000;
    /** Fields for which most values get a request refused. */
    private static final Set<String> RISKY = Set.of("lease", "revision", "ignore_value", "ignore_lease");

    private final Random random;
    /** Whether the message being written avoids mistakes. Without that, hardly any large transaction is accepted. */
    private boolean isCareful;

    public ExtremeMessages(long seed) {
        this.random = new Random(seed);
    }

    public int next(int bound) {
        return random.nextInt(bound);
    }

    /** One message of this type, encoded. */
    public ByteString next(Descriptor type) {
        isCareful = random.nextBoolean();
        try {
            boolean isDeep = type.getName().equals("TxnRequest") && random.nextInt(4) == 0;
            return isDeep ? deep(type) : message(type, 3);
        } catch (IOException e) {
            throw new IllegalStateException("memory has no I/O", e);
        }
    }

    private ByteString deep(Descriptor txn) throws IOException {
        FieldDescriptor branch = txn.findFieldByName(random.nextBoolean() ? "success" : "failure");
        FieldDescriptor nested = branch.getMessageType().findFieldByName("request_txn");
        ByteString inner = message(txn, isCareful ? 2 : 1);
        for (int level = LEVELS[random.nextInt(LEVELS.length)]; level > 1; level--) {
            inner = field(branch, field(nested, inner));
        }
        return inner;
    }

    private static ByteString field(FieldDescriptor field, ByteString value) throws IOException {
        ByteString.Output out = ByteString.newOutput();
        CodedOutputStream coded = CodedOutputStream.newInstance(out);
        coded.writeBytes(field.getNumber(), value);
        coded.flush();
        return out.toByteString();
    }

    private ByteString message(Descriptor type, int depth) throws IOException {
        ByteString.Output out = ByteString.newOutput();
        CodedOutputStream coded = CodedOutputStream.newInstance(out);
        List<FieldDescriptor> fields = type.getFields();
        boolean isChoice =
                !type.getOneofs().isEmpty() && type.getOneofs().get(0).getFieldCount() == fields.size();
        FieldDescriptor chosen = isChoice ? fields.get(random.nextInt(fields.size())) : null;
        for (FieldDescriptor field : fields) {
            boolean isWritten = isChoice ? field == chosen : isWritten(field);
            int times = field.isRepeated() ? count(depth) : doubled();
            for (int i = 0; isWritten && i < times; i++) {
                write(coded, field, depth);
            }
        }
        if (random.nextInt(10) == 0) {
            unknown(coded, fields.size());
        }
        coded.flush();
        return out.toByteString();
    }

    private boolean isWritten(FieldDescriptor field) {
        if (isCareful && RISKY.contains(field.getName())) {
            return random.nextInt(12) == 0;
        }
        if (isCareful && field.getName().equals("range_end")) {
            return random.nextInt(6) == 0;
        }
        return isCareful && field.getName().equals("key") || random.nextInt(3) > 0;
    }

    private int count(int depth) {
        if (isCareful) {
            return depth < 2 ? 0 : COUNTS[random.nextInt(depth > 2 ? COUNTS.length : 5)];
        }
        return COUNTS[random.nextInt(depth > 1 ? 6 : COUNTS.length)];
    }

    private int doubled() {
        return random.nextInt(20) == 0 ? 2 : 1;
    }

    private void write(CodedOutputStream out, FieldDescriptor field, int depth) throws IOException {
        int number = field.getNumber();
        switch (field.getJavaType()) {
            case INT, LONG -> out.writeInt64(number, NUMBERS[random.nextInt(NUMBERS.length)]);
            case BOOLEAN -> out.writeBool(number, random.nextBoolean());
            case ENUM ->
                out.writeEnum(
                        number,
                        ENUMS[next(isCareful ? field.getEnumType().getValues().size() : ENUMS.length)]);
            case STRING ->
                out.writeString(
                        number,
                        List.of("", "root", "r1", "\u00fc\u0000\ud83d\ude00").get(next(4)));
            case BYTE_STRING -> out.writeBytes(number, bytes());
            case MESSAGE ->
                out.writeBytes(number, depth == 0 ? ByteString.EMPTY : message(field.getMessageType(), depth - 1));
            default -> throw new IllegalArgumentException("field: " + field);
        }
    }

    private ByteString bytes() {
        if (isCareful && random.nextInt(4) > 0) {
            byte[] odd = new byte[1 + random.nextInt(8)];
            random.nextBytes(odd);
            return ByteString.copyFrom(odd);
        }
        return switch (random.nextInt(12)) {
            case 0 -> isCareful ? ByteString.copyFromUtf8("k") : ByteString.EMPTY;
            case 1 -> ByteString.copyFrom(new byte[1]);
            case 2 -> ByteString.copyFrom(new byte[] {-1, -1});
            case 3 -> ByteString.copyFrom(new byte[random.nextInt(LONG_BYTES)]);
            default -> ByteString.copyFromUtf8("k" + random.nextInt(9));
        };
    }

    private void unknown(CodedOutputStream out, int knownFields) throws IOException {
        switch (random.nextInt(4)) {
            case 0 -> out.writeInt64(UNKNOWN_FIELD, -1);
            case 1 -> out.writeBytes(UNKNOWN_FIELD, bytes());
            case 2 -> out.writeFixed32(1 + random.nextInt(knownFields + 1), -1); // no field has this wire type
            default -> {
                int groups = random.nextInt(90);
                for (int i = 0; i < groups; i++) {
                    out.writeTag(UNKNOWN_FIELD, 3);
                }
                for (int i = 0; i < groups; i++) {
                    out.writeTag(UNKNOWN_FIELD, 4);
                }
            }
        }
    }
}
