package dev.akkad.member.peer.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import dev.akkad.base.Bytes;
import dev.akkad.raft.Entry;
import dev.akkad.raft.WitnessState;
import java.io.IOException;

/** Writes every record with Jackson, as the judge of the direct codecs. A member writes only rare messages that way. */
final class JacksonWriter {
    private static final ObjectMapper MAPPER = JacksonCodec.mapper().registerModule(frequentValues());

    @SuppressWarnings("UnusedMethod") // Jackson reads its annotation
    private interface WithHistory {
        @JsonSerialize(using = UnlessZeroWriter.class)
        long history();
    }

    private JacksonWriter() {}

    static <T> Bytes encode(Class<T> type, T value) throws IOException {
        return Bytes.wrap(MAPPER.writerFor(type).writeValueAsBytes(value));
    }

    private static SimpleModule frequentValues() {
        return new SimpleModule("frequent values")
                .addSerializer(Entry.class, new EntryWriter())
                .addSerializer(Candidacy.class, new CandidacyWriter())
                .addSerializer(WitnessState.class, new WitnessWriter())
                .addSerializer(Entry.Kind.class, new KindWriter())
                .setMixInAnnotation(PeerMessage.RaftBatch.class, WithHistory.class)
                .setMixInAnnotation(PeerMessage.RoundTrip.class, WithHistory.class);
    }

    static final class EntryWriter extends StdSerializer<Entry> {
        private static final long serialVersionUID = 1L;

        EntryWriter() {
            super(Entry.class);
        }

        @Override
        public void serialize(Entry entry, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeStartArray(entry, 4);
            out.writeNumber(entry.index());
            out.writeNumber(entry.term());
            out.writeNumber(RaftValues.code(entry.kind()));
            out.writeBinary(entry.data().unsafeArray());
            out.writeEndArray();
        }
    }

    /** For a last field, which is left out while it is 0. */
    static final class UnlessZeroWriter extends StdSerializer<Long> {
        private static final long serialVersionUID = 1L;

        UnlessZeroWriter() {
            super(Long.class);
        }

        @Override
        public void serialize(Long value, JsonGenerator out, SerializerProvider provider) throws IOException {
            if (value != 0) {
                out.writeNumber(value);
            }
        }
    }

    /** {@link Candidacy#NONE} is left out, unless a field follows it. */
    static final class CandidacyWriter extends StdSerializer<Candidacy> {
        private static final long serialVersionUID = 1L;

        CandidacyWriter() {
            super(Candidacy.class);
        }

        @Override
        public void serialize(Candidacy c, JsonGenerator out, SerializerProvider provider) throws IOException {
            if (!c.equals(Candidacy.NONE)
                    || out.currentValue() instanceof PeerMessage.RoundTrip trip && trip.history() != 0) {
                long[] fields = {c.priority(), c.appliedIndex(), c.transfers(), c.transferAgeMillis(), c.waitMillis()};
                out.writeArray(fields, 0, fields.length);
            }
        }
    }

    /** For a last field, which is left out in a cluster without a witness. */
    static final class WitnessWriter extends StdSerializer<WitnessState> {
        private static final long serialVersionUID = 1L;

        WitnessWriter() {
            super(WitnessState.class);
        }

        @Override
        public void serialize(WitnessState witness, JsonGenerator out, SerializerProvider provider) throws IOException {
            if (witness.exists()) {
                out.writeStartArray(witness, RaftValues.WITNESS_FIELDS);
                out.writeNumber(witness.id());
                out.writeNumber(witness.lastChange().ordinal());
                out.writeNumber(witness.changeIndex());
                out.writeNumber(witness.pairingIndex());
                out.writeNumber(witness.absent());
                out.writeBinary(witness.note().unsafeArray());
                out.writeEndArray();
            }
        }
    }

    static final class KindWriter extends StdSerializer<Entry.Kind> {
        private static final long serialVersionUID = 1L;

        KindWriter() {
            super(Entry.Kind.class);
        }

        @Override
        public void serialize(Entry.Kind kind, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeNumber(RaftValues.code(kind));
        }
    }
}
