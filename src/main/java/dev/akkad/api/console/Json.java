package dev.akkad.api.console;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.akkad.base.Bytes;
import java.util.Arrays;
import java.util.Base64;

/** How the page writes what JSON has no type for. */
final class Json {
    /** Of a key in a list. A longer one is shown cut, and cannot be opened: no address could hold it. */
    private static final int KEY_BYTES_MAX = 8 * 1024;

    /** A character of UTF-8 has at most so many bytes after its first. */
    private static final int CONTINUATIONS_MAX = 3;

    private Json() {}

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** In base64url, as in addresses. A cut splits no character, or the beginning of a text would not be UTF-8. */
    static String bytes(Bytes bytes, int lengthMax) {
        int end = Math.min(bytes.length(), lengthMax);
        while (end < bytes.length() && end > lengthMax - CONTINUATIONS_MAX && isContinuation(bytes.at(end))) {
            end--;
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(bytes.unsafeArray(), end));
    }

    private static boolean isContinuation(int utf8) {
        return (utf8 & 0xc0) == 0x80;
    }

    static String key(Bytes key) {
        return bytes(key, KEY_BYTES_MAX);
    }

    static boolean isCut(Bytes key) {
        return key.length() > KEY_BYTES_MAX;
    }
}
