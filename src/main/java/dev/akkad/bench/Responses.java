package dev.akkad.bench;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads only the fields that a load checks. Building a whole list would count as the server's latency. */
final class Responses {
    interface Reader<T> {
        T read(CodedInputStream in) throws IOException;
    }

    private Responses() {}

    static CodedInputStream open(ByteBuf buffer, int length) {
        return CodedInputStream.newInstance(buffer.nioBuffer(buffer.readerIndex(), length));
    }

    static <T> T read(ByteBuf buffer, int length, Reader<T> reader) {
        try {
            return reader.read(open(buffer, length));
        } catch (IOException e) {
            throw invalid(e);
        }
    }

    static UncheckedIOException invalid(IOException cause) {
        return new UncheckedIOException("a response is not valid protobuf", cause);
    }

    /** Skips to the value of the next field with this number. Returns false if there is none. */
    static boolean seek(CodedInputStream in, int field) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) == field) {
                return true;
            }
            in.skipField(tag);
        }
        return false;
    }
}
