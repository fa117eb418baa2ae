package dev.akkad.tools.setup;

import dev.akkad.tools.parser.Failure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Starts each service of an installation once, and says when a restart is due. A service that it has started before is
 * never started again, because an operator may have stopped it.
 */
record Services(HostSystem system, Draft host, Consumer<String> report) {
    private static final String RECORDS = Installation.RECORDS + "services/";
    private static final String RELOAD_DUE = RECORDS + "reload-due";
    private static final List<String> ALL = List.of(Units.MEMBER, Units.BACKUP);

    boolean wasStarted(String service) {
        return host.exists(RECORDS + service);
    }

    void noteStarted(String service) throws IOException {
        host.write(RECORDS + service, "");
    }

    /** Has these started again. */
    void forget(List<String> services) throws IOException {
        for (String service : services) {
            host.delete(RECORDS + service);
        }
    }

    /** After a crash between two files, the next run must not take a stopped service for a new one. */
    void writeRecordsFirst() {
        ALL.forEach(service -> host.putFirst(RECORDS + service));
    }

    void noteChangedUnits() throws IOException {
        host.write(RELOAD_DUE, "");
    }

    /** Its record then names the process that has the old settings, so that a later run still knows. */
    void noteChangedSettings(String service) throws IOException, InterruptedException {
        if (wasStarted(service)) {
            host.write(RECORDS + service, Long.toString(system.processOf(service)));
        }
    }

    /** Call it when the files are written. @param mayRun false = it only prints the commands */
    void update(List<String> wanted, boolean mayRun) throws Failure, IOException, InterruptedException {
        List<String> starting =
                wanted.stream().filter(service -> !wasStarted(service)).toList();
        List<String> ending = ALL.stream()
                .filter(service -> wasStarted(service) && !wanted.contains(service))
                .toList();
        for (String service : starting) {
            long running = system.processOf(service);
            if (running > 0) { // starting it leaves that process alone
                host.write(RECORDS + service, Long.toString(running));
            }
        }
        List<String> commands = new ArrayList<>();
        if (!ending.isEmpty()) {
            commands.add("disable --now " + String.join(" ", ending));
        }
        if (host.exists(RELOAD_DUE) || !starting.isEmpty()) {
            commands.add("daemon-reload");
        }
        if (!starting.isEmpty()) {
            commands.add("enable --now --no-block " + String.join(" ", starting));
        }
        for (String command : mayRun ? commands : List.<String>of()) {
            if (!system.systemctl(command)) {
                throw Failure.error("installed, but not started")
                        .withHint("akkadutl: systemctl " + command + " has failed; when that is mended, install again");
            }
        }
        if (!mayRun && !commands.isEmpty()) {
            report.accept("Installed. To " + (starting.isEmpty() ? "finish" : "start") + " it: systemctl "
                    + String.join(" && systemctl ", commands));
        } else if (!starting.isEmpty()) {
            report.accept("Installed, and started " + String.join(" and ", starting) + ".");
        } else if (!ending.isEmpty()) {
            report.accept("Installed, and stopped " + String.join(" and ", ending) + ".");
        } else {
            report.accept("It was installed before, so no service is started or restarted.");
        }
        for (String service : wanted) {
            reportRestart(service);
        }
        for (String service : ending) {
            host.delete(RECORDS + service);
        }
        host.delete(RELOAD_DUE);
        host.commit();
    }

    /** A member of a pair serves again before it votes again. */
    private String paceOfRestarts() throws IOException {
        return WitnessPlan.isNamedIn(SettingsText.read(host, Installation.SETTINGS + MemberFile.NAME))
                ? ", on one host at a time, and not while akkadctl status says \"One copy\""
                : ", on one host at a time";
    }

    private void reportRestart(String service) throws IOException, InterruptedException {
        String outdated = host.text(RECORDS + service);
        long running = outdated.isEmpty() ? HostSystem.NOT_RUNNING : system.processOf(service);
        boolean isDue = running != HostSystem.NOT_RUNNING && outdated.equals(Long.toString(running));
        if (isDue) {
            report.accept("A restart is due" + (service.equals(Units.MEMBER) ? paceOfRestarts() : "")
                    + ": systemctl restart " + service);
        }
        if (!isDue || running == HostSystem.UNKNOWN) {
            noteStarted(service);
        }
    }
}
