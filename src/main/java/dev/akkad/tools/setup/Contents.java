package dev.akkad.tools.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.Map;

/** What a folder should hold, by name. Files of settings are updated key by key, and the others as a whole. */
record Contents(Map<String, SettingsText> settings, Map<String, byte[]> files) {
    Contents() {
        this(new LinkedHashMap<>(), new LinkedHashMap<>());
    }

    void add(String name, String text) {
        files.put(name, text.getBytes(UTF_8));
    }
}
