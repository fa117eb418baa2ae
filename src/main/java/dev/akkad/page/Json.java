package dev.akkad.page;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.Bytes;
import java.util.Arrays;
import java.util.Base64;
import java.util.Locale;

/** How the page writes what JSON has no type for. */
final class Json {
    /** Of a key in a list. A longer one is shown cut, and cannot be opened: no address could hold it. */
    private static final int KEY_BYTES_MAX = 8 * 1024;

    private Json() {}

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** {@code no-majority}. */
    static String text(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** In base64url, as in addresses. */
    static String bytes(Bytes bytes, int lengthMax) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(Arrays.copyOf(bytes.unsafeArray(), Math.min(bytes.length(), lengthMax)));
    }

    static String key(Bytes key) {
        return bytes(key, KEY_BYTES_MAX);
    }

    static boolean isCut(Bytes key) {
        return key.length() > KEY_BYTES_MAX;
    }
}
