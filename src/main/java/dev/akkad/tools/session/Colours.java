package dev.akkad.tools.session;

/** ANSI colours, used on a terminal only. */
public final class Colours {
    private static final String END = "\u001b[0m";

    private final boolean isOn;

    public Colours(Io io) {
        isOn = io.isTerminal();
    }

    public String red(String text) {
        return painted("\u001b[31m", text);
    }

    public String green(String text) {
        return painted("\u001b[32m", text);
    }

    public String bold(String text) {
        return painted("\u001b[1m", text);
    }

    private String painted(String begin, String text) {
        return isOn ? begin + text + END : text;
    }
}
