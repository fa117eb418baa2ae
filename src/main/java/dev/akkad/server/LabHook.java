package dev.akkad.server;

import dev.akkad.member.PortDecorator;
import dev.akkad.member.client.FaultApi;
import dev.akkad.member.client.calls.Inspection;
import dev.akkad.server.config.LabFlags;
import dev.akkad.server.config.ServerSettings;
import dev.akkad.server.flags.StartupException;
import dev.akkad.server.lab.Lab;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The server's only link to the fault-injection lab. Without {@code --lab} it does nothing and loads no lab class.
 *
 * @param api for the page; null without a lab
 * @param started called once with the running member
 */
record LabHook(PortDecorator portDecorator, @Nullable FaultApi api, Consumer<Inspection> started, Runnable close) {
    /** The exit code of a member that the lab crashes. */
    static final int CRASHED = Lab.CRASHED;

    private static final LabHook NONE = withoutLab(PortDecorator.NONE);

    static LabHook withoutLab(PortDecorator portDecorator) {
        return new LabHook(portDecorator, null, member -> {}, () -> {});
    }

    /** @throws StartupException when the lab cannot listen, or a failpoint cannot be set */
    static LabHook of(ServerSettings settings) {
        LabFlags flags = settings.lab();
        return flags == null ? NONE : open(settings.name(), flags);
    }

    private static LabHook open(String name, LabFlags flags) {
        try {
            Lab lab = Lab.open(new Lab.Settings(name, flags.address(), flags.gofailAddress(), flags.failpoints()));
            String notice = "lab: faults can be injected at " + lab.url();
            return new LabHook(lab, lab.api(), member -> started(lab, member, notice), lab::close);
        } catch (IOException e) {
            throw StartupException.refused("--lab: cannot listen at " + flags.listenUrl()
                    + (flags.gofailHttp().isEmpty() ? "" : " and " + flags.gofailHttp()) + ": " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw StartupException.refused("GOFAIL_FAILPOINTS: " + e.getMessage());
        }
    }

    /** Logged only now, so that a refused start prints a single line. */
    private static void started(Lab lab, Inspection member, String notice) {
        lab.attach(member);
        LoggerFactory.getLogger(LabHook.class).warn(notice);
    }
}
