package dev.akkad.tools.cli.command.cluster;

import dev.akkad.base.input.GoText;
import dev.akkad.machine.wire.pb.autopilotpb.AutopilotStatusRequest;
import dev.akkad.machine.wire.pb.autopilotpb.AutopilotStatusResponse;
import dev.akkad.machine.wire.pb.autopilotpb.PauseRequest;
import dev.akkad.tools.client.Rpcs.AutopilotCalls;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Failure;
import dev.akkad.tools.session.Session;
import java.util.List;

/** {@code autopilot}. */
public final class AutopilotCommands {
    public static final Command<Session> AUTOPILOT = Command.group(
            "autopilot",
            "Shows, pauses or resumes the autopilot of a running cluster",
            List.of(
                    Command.<Session>of(
                                    "status",
                                    "",
                                    "Prints whether autopilot is on, off or paused, and the id of the history",
                                    AutopilotCommands::status)
                            .examples("autopilot status", "no other founding or restore has this history"),
                    Command.<Session>of(
                                    "pause",
                                    "",
                                    "Keeps autopilot from changing anything, on all members",
                                    session -> pause(session, true))
                            .examples("autopilot pause", "before maintenance; it lasts through restarts"),
                    Command.<Session>of("resume", "", "Ends a pause", session -> pause(session, false))
                            .examples(
                                    "autopilot resume",
                                    "members that have asked to join meanwhile are then admitted")));

    private AutopilotCommands() {}

    private static void status(Session session) throws Failure, InterruptedException {
        session.requireWords(0, "autopilot status takes no argument");
        print(session, session.call(AutopilotCalls.STATUS, AutopilotStatusRequest.getDefaultInstance()));
    }

    private static void pause(Session session, boolean isPaused) throws Failure, InterruptedException {
        session.requireWords(0, "autopilot " + (isPaused ? "pause" : "resume") + " takes no argument");
        print(
                session,
                session.call(
                        AutopilotCalls.PAUSE,
                        PauseRequest.newBuilder().setPaused(isPaused).build()));
    }

    private static void print(Session session, AutopilotStatusResponse status) {
        String state = status.getPaused() ? "paused" : status.getEnabled() ? "on" : "off";
        String history = status.getHistory() == 0 ? "" : GoText.hex(status.getHistory());
        boolean isJson = session.flags().text("write-out").equals("json");
        session.println(
                isJson
                        ? "{\"autopilot\":\"" + state + "\",\"history\":\"" + history + "\"}"
                        : "autopilot is " + state + "; "
                                + (history.isEmpty() ? "the history has no id yet" : "history " + history));
    }
}
