package dev.akkad.member.peer.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import dev.akkad.base.Bytes;
import dev.akkad.machine.request.Principal;
import dev.akkad.raft.Entry;
import java.io.IOException;

/**
 * Jackson's codecs for bytes and entries. An entry is {@code [index, term, kind, data]}, with a number for the
 * kind and a byte string for the data, which is copied only once. What no rare message holds is only read
 * here, because the direct codecs write it.
 */
final class ValueCodecs {
    private ValueCodecs() {}

    static final class BytesWriter extends StdSerializer<Bytes> {
        private static final long serialVersionUID = 1L;

        BytesWriter() {
            super(Bytes.class);
        }

        @Override
        public void serialize(Bytes value, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeBinary(value.unsafeArray());
        }
    }

    static final class BytesReader extends StdDeserializer<Bytes> {
        private static final long serialVersionUID = 1L;

        BytesReader() {
            super(Bytes.class);
        }

        @Override
        public Bytes deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return bytes(in, context);
        }
    }

    static final class EntryReader extends StdDeserializer<Entry> {
        private static final long serialVersionUID = 1L;

        EntryReader() {
            super(Entry.class);
        }

        @Override
        public Entry deserialize(JsonParser in, DeserializationContext context) throws IOException {
            expect(in.currentToken(), JsonToken.START_ARRAY, context);
            long index = number(in, context);
            long term = number(in, context);
            expect(in.nextToken(), JsonToken.VALUE_NUMBER_INT, context);
            Entry.Kind kind = kind(in, context);
            in.nextToken();
            Bytes data = bytes(in, context);
            expect(in.nextToken(), JsonToken.END_ARRAY, context);
            return new Entry(index, term, kind, data);
        }
    }

    /**
     * For a last field, which is left out for {@link Principal#SELF}. The name goes as bytes,
     * because Jackson cuts a long text into pieces.
     */
    static final class PrincipalWriter extends StdSerializer<Principal> {
        private static final long serialVersionUID = 1L;

        PrincipalWriter() {
            super(Principal.class);
        }

        @Override
        public void serialize(Principal principal, JsonGenerator out, SerializerProvider provider) throws IOException {
            if (principal.equals(Principal.SELF)) {
                return;
            }
            out.writeStartArray(principal, 2);
            out.writeBinary(Bytes.utf8(principal.user()).unsafeArray());
            out.writeNumber(principal.authRevision());
            out.writeEndArray();
        }
    }

    static final class PrincipalReader extends StdDeserializer<Principal> {
        private static final long serialVersionUID = 1L;

        PrincipalReader() {
            super(Principal.class);
        }

        @Override
        public Principal deserialize(JsonParser in, DeserializationContext context) throws IOException {
            expect(in.currentToken(), JsonToken.START_ARRAY, context);
            in.nextToken();
            Principal principal = new Principal(bytes(in, context).utf8(), number(in, context));
            expect(in.nextToken(), JsonToken.END_ARRAY, context);
            return principal;
        }
    }

    static final class KindReader extends StdDeserializer<Entry.Kind> {
        private static final long serialVersionUID = 1L;

        KindReader() {
            super(Entry.Kind.class);
        }

        @Override
        public Entry.Kind deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return kind(in, context);
        }
    }

    private static Entry.Kind kind(JsonParser in, DeserializationContext context) throws IOException {
        int code = in.getIntValue();
        return switch (code) {
            case RaftValues.COMMAND -> Entry.Kind.COMMAND;
            case RaftValues.CONFIG -> Entry.Kind.CONFIG;
            default -> context.reportInputMismatch(Entry.Kind.class, "kind: %d (expected: 0 or 1)", code);
        };
    }

    private static Bytes bytes(JsonParser in, DeserializationContext context) throws IOException {
        expect(in.currentToken(), JsonToken.VALUE_EMBEDDED_OBJECT, context);
        return Bytes.wrap(in.getBinaryValue());
    }

    private static void expect(JsonToken seen, JsonToken expected, DeserializationContext context) throws IOException {
        if (seen != expected) {
            context.reportWrongTokenException(Object.class, expected, "%s in place of %s", seen, expected);
        }
    }

    private static long number(JsonParser in, DeserializationContext context) throws IOException {
        expect(in.nextToken(), JsonToken.VALUE_NUMBER_INT, context);
        return in.getLongValue();
    }
}
