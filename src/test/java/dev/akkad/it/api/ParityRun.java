package dev.akkad.it.api;

/**
 * How a command ended, and what it printed.
 *
 * @param tool the tool that ran, empty if that does not matter
 */
record ParityRun(int exit, String stdout, String stderr, String tool) {
    ParityRun(int exit, String stdout, String stderr) {
        this(exit, stdout, stderr, "");
    }

    ParityRun withStdout(String other) {
        return new ParityRun(exit, other, stderr, tool);
    }

    ParityRun withStderr(String other) {
        return new ParityRun(exit, stdout, other, tool);
    }

    /** For comparing, and for reading. */
    String shown() {
        return "exit " + exit + "\n--- stdout\n" + stdout + "--- stderr\n" + stderr;
    }
}
