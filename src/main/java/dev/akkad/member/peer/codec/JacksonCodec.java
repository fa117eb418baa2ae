package dev.akkad.member.peer.codec;

import akka.actor.ReflectiveDynamicAccess;
import akka.serialization.jackson.JacksonObjectMapperFactory;
import akka.serialization.jackson.JacksonObjectMapperProvider;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import dev.akkad.base.Bytes;
import dev.akkad.member.runtime.config.ConfigFiles;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * Every record through the mapper of {@code akka-serialization-jackson}, with the settings in {@code reference.conf}.
 * The mapper needs no actor system, for offline tools have none. Jackson is loaded when this class is first used.
 */
final class JacksonCodec {
    private static final String BINDING = "akkad-cbor";

    /** Far above any frame or record; only damaged input exceeds it. */
    private static final int STRING_BYTES_MAX = 512 * 1024 * 1024;

    private static final ObjectMapper MAPPER = mapper();

    private JacksonCodec() {}

    static <T> Bytes encode(Class<T> type, T value) {
        try {
            return Bytes.wrap(MAPPER.writerFor(type).writeValueAsBytes(value));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot encode " + value.getClass().getSimpleName(), e);
        }
    }

    /** @param what names the bytes in an error */
    static <T> T decode(Class<T> type, Bytes bytes, String what) throws CodecException {
        @Nullable T value;
        try {
            value = MAPPER.readValue(bytes.unsafeArray(), type);
        } catch (IOException | RuntimeException e) {
            throw new CodecException(what + " of " + bytes.length() + " bytes: " + e.getMessage(), e);
        }
        if (value == null) {
            throw new CodecException(what + " of " + bytes.length() + " bytes: null");
        }
        return value;
    }

    static ObjectMapper mapper() {
        ClassLoader loader = JacksonCodec.class.getClassLoader();
        CBORFactory factory = CBORFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(STRING_BYTES_MAX)
                        .build())
                .build();
        return JacksonObjectMapperProvider.createObjectMapper(
                        BINDING,
                        Option.apply(factory),
                        new JacksonObjectMapperFactory(),
                        JacksonObjectMapperProvider.configForBinding(BINDING, ConfigFiles.LOCAL_DEFAULTS.load()),
                        new ReflectiveDynamicAccess(loader),
                        Option.empty())
                .setDefaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
                .setAnnotationIntrospector(new LaterFields.Introspector())
                .setInjectableValues(new LaterFields())
                .registerModule(new CborModule());
    }
}
