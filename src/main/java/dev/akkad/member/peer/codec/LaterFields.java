package dev.akkad.member.peer.codec;

import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.InjectableValues;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import dev.akkad.base.Bytes;
import dev.akkad.base.LaterField;
import dev.akkad.machine.request.Principal;
import dev.akkad.raft.WitnessState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Supplies 0, false or empty for an absent {@link LaterField}. Any other missing field is an error. */
final class LaterFields extends InjectableValues {
    private static final long serialVersionUID = 1L;

    /** Tells Jackson which fields have such a default. */
    static final class Introspector extends JacksonAnnotationIntrospector {
        private static final long serialVersionUID = 1L;

        @Override
        public JacksonInject.@Nullable Value findInjectableValue(AnnotatedMember member) {
            return member.hasAnnotation(LaterField.class)
                    ? JacksonInject.Value.construct(member.getType(), true, null)
                    : super.findInjectableValue(member);
        }
    }

    @Override
    @SuppressWarnings("deprecation") // the only abstract method is deprecated
    public Object findInjectableValue(
            Object valueId,
            @Nullable DeserializationContext context,
            @Nullable BeanProperty property,
            @Nullable Object bean) {
        return nothing(((JavaType) valueId).getRawClass());
    }

    private static Object nothing(Class<?> type) {
        if (type == int.class) {
            return 0;
        }
        if (type == long.class) {
            return 0L;
        }
        if (type == boolean.class) {
            return false;
        }
        if (type == String.class) {
            return "";
        }
        if (type == Bytes.class) {
            return Bytes.EMPTY;
        }
        if (type == Principal.class) {
            return Principal.SELF; // the sender has authorized its client itself
        }
        if (type == Candidacy.class) {
            return Candidacy.NONE;
        }
        if (type == WitnessState.class) {
            return WitnessState.NONE;
        }
        if (type == List.class) {
            return List.of();
        }
        throw new IllegalArgumentException(
                type + " (expected: int, long, boolean, String, Bytes, Principal, Candidacy, WitnessState or List)");
    }
}
