package dev.akkad.member.peer.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import dev.akkad.base.Bytes;
import dev.akkad.machine.request.Principal;
import dev.akkad.raft.Entry;
import dev.akkad.raft.Message;
import dev.akkad.raft.WitnessState;
import java.io.IOException;

/** Writes every record with Jackson, as the judge of the direct codecs. A member writes only rare messages that way. */
final class JacksonWriter {
    private static final ObjectMapper MAPPER = JacksonCodec.mapper().registerModule(frequentValues());

    @SuppressWarnings("UnusedMethod") // Jackson reads the annotations.
    private interface WithHistory {
        @JsonSerialize(using = UnlessZeroWriter.class)
        long history();

        @JsonSerialize(using = UnlessZeroWriter.class)
        long majorityMicros();
    }

    @SuppressWarnings("UnusedMethod")
    private interface WithAnnouncement {
        @JsonSerialize(using = UnlessZeroWriter.class)
        long announced();
    }

    @SuppressWarnings("UnusedMethod")
    private interface WithTerm {
        @JsonSerialize(using = CallerWriter.class)
        Principal caller();

        @JsonSerialize(using = UnlessZeroWriter.class)
        long term();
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
                .setMixInAnnotation(PeerMessage.RoundTrip.class, WithHistory.class)
                .setMixInAnnotation(Message.AppendRequest.class, WithAnnouncement.class)
                .setMixInAnnotation(Message.ReadIndexResponse.class, WithAnnouncement.class)
                .setMixInAnnotation(PeerMessage.KeepAliveRequest.class, WithTerm.class)
                .setMixInAnnotation(PeerMessage.KeepAliveResponse.class, WithTerm.class)
                .setMixInAnnotation(PeerMessage.TimeToLiveRequest.class, WithTerm.class);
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

    /** For the last fields, which are left out while they are 0. */
    static final class UnlessZeroWriter extends StdSerializer<Long> {
        private static final long serialVersionUID = 1L;

        UnlessZeroWriter() {
            super(Long.class);
        }

        @Override
        public void serialize(Long value, JsonGenerator out, SerializerProvider provider) throws IOException {
            if (value != 0 || out.currentValue() instanceof PeerMessage.RoundTrip trip && trip.majorityMicros() != 0) {
                out.writeNumber(value);
            }
        }
    }

    /** {@link Principal#SELF} is left out, unless a term follows it. */
    static final class CallerWriter extends StdSerializer<Principal> {
        private static final long serialVersionUID = 1L;

        CallerWriter() {
            super(Principal.class);
        }

        @Override
        public void serialize(Principal caller, JsonGenerator out, SerializerProvider provider) throws IOException {
            long term = out.currentValue() instanceof PeerMessage.KeepAliveRequest request
                    ? request.term()
                    : ((PeerMessage.TimeToLiveRequest) out.currentValue()).term();
            if (term != 0 || !caller.equals(Principal.SELF)) {
                out.writeStartArray(caller, 2);
                out.writeBinary(Bytes.utf8(caller.user()).unsafeArray());
                out.writeNumber(caller.authRevision());
                out.writeEndArray();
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
                    || out.currentValue() instanceof PeerMessage.RoundTrip trip
                            && (trip.history() != 0 || trip.majorityMicros() != 0)) {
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
