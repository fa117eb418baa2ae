package dev.akkad.tools.parser;

/**
 * A flag of a command.
 *
 * @param letter the short form, or 0
 * @param initial the default value
 * @param help a one-line description
 */
public record Flag(String name, char letter, Kind kind, String initial, String help) {
    /** The type of a flag's value. */
    public enum Kind {
        TEXT("string"),
        BOOL("bool"),
        INTEGER("int"),
        DECIMAL("float"),
        DURATION("duration"),
        LIST("strings");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        /** The type's name in help texts. */
        public String word() {
            return word;
        }
    }

    public static Flag text(String name, String initial, String help) {
        return new Flag(name, (char) 0, Kind.TEXT, initial, help);
    }

    public static Flag bool(String name, String help) {
        return new Flag(name, (char) 0, Kind.BOOL, "false", help);
    }

    public static Flag on(String name, String help) {
        return new Flag(name, (char) 0, Kind.BOOL, "true", help);
    }

    public static Flag integer(String name, long initial, String help) {
        return new Flag(name, (char) 0, Kind.INTEGER, Long.toString(initial), help);
    }

    public static Flag fraction(String name, String initial, String help) {
        return new Flag(name, (char) 0, Kind.DECIMAL, initial, help);
    }

    public static Flag duration(String name, String initial, String help) {
        return new Flag(name, (char) 0, Kind.DURATION, initial, help);
    }

    public static Flag list(String name, String initial, String help) {
        return new Flag(name, (char) 0, Kind.LIST, initial, help);
    }

    /** Returns a copy with a short form. */
    public Flag or(char short_) {
        return new Flag(name, short_, kind, initial, help);
    }

    /** The flag's name in error messages. */
    String title() {
        return letter == 0 ? "--" + name : "-" + letter + ", --" + name;
    }
}
