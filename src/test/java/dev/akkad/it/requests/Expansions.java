package dev.akkad.it.requests;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import dev.akkad.api.http.JsonText;
import dev.akkad.machine.wire.pb.etcdserverpb.RangeRequest;
import dev.akkad.machine.wire.pb.etcdserverpb.RequestOp;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** For any type of request, the paddings that make the most objects of the fewest bytes. */
final class Expansions {
    private Expansions() {}

    /** The request with unknown fields, and with each of its lists filled, each time to about this length. */
    static List<ByteString> ofMessage(Message request, int bytes) {
        List<ByteString> paddings = new ArrayList<>();
        paddings.add(encoded(out -> {
            for (int number = 100; out.getTotalBytesWritten() < bytes; number++) {
                out.writeBool(number, false);
            }
        }));
        for (FieldDescriptor list : listsOf(request)) {
            paddings.add(encoded(out -> {
                while (out.getTotalBytesWritten() < bytes) {
                    out.writeTag(list.getNumber(), list.getLiteType().getWireType());
                    out.writeRawByte(0);
                }
            }));
        }
        if (request instanceof TxnRequest) {
            paddings.add(nested(bytes / 8).toByteString());
        }
        return paddings.stream()
                .map(request.toByteString()::concat)
                .map(all -> ByteString.copyFrom(all.toByteArray()))
                .toList();
    }

    /** The same as JSON, and also with a string in wide characters. */
    static List<ByteString> ofJson(Message request, int bytes) {
        String objects = "[" + "{},".repeat(bytes / 3) + "{}]";
        List<String> fields = new ArrayList<>(List.of("\"unknown\":" + objects));
        String wide = "\"" + "\u20ac" + "x".repeat(bytes / 4) + "\"";
        fields.add("\"unknown\":[" + String.join(",", wide, wide, wide, wide) + "]");
        for (FieldDescriptor list : listsOf(request)) {
            fields.add("\"%s\":%s"
                    .formatted(
                            list.getName(),
                            list.getJavaType() == JavaType.MESSAGE ? objects : objects.replace("{}", "\"\"")));
        }
        String given = json(request).toStringUtf8();
        String open = given.equals("{}") ? "{" : given.substring(0, given.length() - 1) + ",";
        List<ByteString> all = new ArrayList<>();
        fields.forEach(field -> all.add(ByteString.copyFromUtf8(open + field + "}")));
        if (request instanceof TxnRequest) {
            all.add(json(nested(bytes / 40)));
        }
        return all;
    }

    static ByteString json(Message request) {
        return ByteString.copyFrom(JsonText.print(request));
    }

    private static List<FieldDescriptor> listsOf(Message request) {
        return request.getDescriptorForType().getFields().stream()
                .filter(FieldDescriptor::isRepeated)
                .limit(1)
                .toList();
    }

    /** A tree of about so many reads, each of whose paths is within the default of --max-txn-ops. */
    private static TxnRequest nested(int ops) {
        int width = (int) Math.pow(ops, 0.25);
        RequestOp op = RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")))
                .build();
        for (int level = 0; level < 4; level++) {
            op = RequestOp.newBuilder()
                    .setRequestTxn(TxnRequest.newBuilder().addAllSuccess(Collections.nCopies(width, op)))
                    .build();
        }
        return op.getRequestTxn();
    }

    private interface Writer {
        void writeTo(CodedOutputStream out) throws IOException;
    }

    private static ByteString encoded(Writer writer) {
        ByteString.Output bytes = ByteString.newOutput();
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(bytes);
            writer.writeTo(out);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteString();
    }
}
