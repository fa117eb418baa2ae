package dev.akkad.api.http;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.util.JsonFormat;
import dev.akkad.machine.wire.GrpcError;
import dev.akkad.machine.wire.pb.etcdserverpb.TxnRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Messages as etcd's gateway writes them: schema field names, 64-bit numbers as strings, bytes in base64, defaults
 * omitted. Parsing accepts both spellings of a name and ignores unknown fields.
 */
public final class JsonText {
    private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    private JsonText() {}

    /** Call only for a text that has passed the {@link JsonCheck}. */
    static Message parse(Descriptor type, String json) throws InvalidProtocolBufferException {

        if (type.equals(TxnRequest.getDescriptor()) && JsonTxn.isNested(json)) {
            return JsonTxn.parse(json);
        }
        DynamicMessage.Builder builder = DynamicMessage.newBuilder(type);
        merge(json, builder);
        return builder.build();
    }

    static void merge(String json, Message.Builder into) throws InvalidProtocolBufferException {
        PARSER.merge(json, into);
    }

    static void print(MessageLite message, StringBuilder out) {
        if (!(message instanceof MessageOrBuilder described)) {
            throw new AssertionError("not a message of the API: " + message.getClass());
        }
        int start = out.length();
        try {
            PRINTER.appendTo(described, out);
        } catch (IOException e) {
            throw new UncheckedIOException("a string has no I/O", e);
        }
        plain(out, start);
    }

    /** The library writes {@code = < > & '} of text as \\u003d and so on, for pages of HTML; etcd does not. */
    private static void plain(StringBuilder json, int start) {
        for (int at = json.indexOf("\\", start); at >= 0; at = json.indexOf("\\", at)) {
            char escaped = json.charAt(at + 1) == 'u' ? (char) Integer.parseInt(json, at + 2, at + 6, 16) : 0;
            if ("=<>&'".indexOf(escaped) >= 0) {
                json.replace(at, at + 6, String.valueOf(escaped));
                at++;
            } else {
                at += 2;
            }
        }
    }

    public static byte[] print(MessageLite message) {
        StringBuilder out = new StringBuilder();
        print(message, out);
        return utf8(out);
    }

    /** One answer of a stream. */
    static byte[] result(MessageLite message) {
        StringBuilder out = new StringBuilder("{\"result\":");
        print(message, out);
        return utf8(out.append('}'));
    }

    /** A part of such a line, whose message has one list, at its end. All but the first part are only elements. */
    static byte[] resultPart(MessageLite part, boolean isFirst, boolean isLast) {
        StringBuilder out = new StringBuilder("{\"result\":");
        print(part, out);
        out.setLength(out.lastIndexOf("]"));
        if (!isFirst) {
            out.replace(0, out.indexOf("[") + 1, ",");
        }
        return utf8(out.append(isLast ? "]}}" : ""));
    }

    /** {@code {"code":5,"message":"etcdserver: requested lease not found"}} */
    static byte[] error(GrpcError error) {
        return utf8(appendError(error, new StringBuilder()));
    }

    /** The last line of a stream that failed. */
    static byte[] streamError(GrpcError error) {
        return utf8(appendError(error, new StringBuilder("{\"error\":")).append('}'));
    }

    private static StringBuilder appendError(GrpcError error, StringBuilder out) {
        out.append("{\"code\":").append(error.code().number()).append(",\"message\":");
        return quote(error.text(), out).append('}');
    }

    /** Appends {@code text} as a JSON string. */
    static StringBuilder quote(String text, StringBuilder out) {
        out.append('"');
        JsonStringEncoder.getInstance().quoteAsString(text, out);
        return out.append('"');
    }

    static byte[] utf8(StringBuilder json) {
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }
}
