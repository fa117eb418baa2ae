package dev.akkad.base;

/** Words of commands that a user will paste into a POSIX shell. */
public final class Shell {
    private Shell() {}

    public static String quote(String word) {
        return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
