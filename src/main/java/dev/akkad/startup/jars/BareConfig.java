package dev.akkad.startup.jars;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.ConfigFactory;

/** Removes comment lines and indentation from a file of Akka's settings: they are most of what a start parses. */
final class BareConfig {
    private BareConfig() {}

    /** Keeps a file whose meaning would change, as that of a string over several lines may. */
    static byte[] rewrite(byte[] file) {
        String text = new String(file, UTF_8);
        String bare = text.replaceAll("(?m)^ *(#.*\\R|\\R)?", "");
        return ConfigFactory.parseString(bare).equals(ConfigFactory.parseString(text)) ? bare.getBytes(UTF_8) : file;
    }
}
