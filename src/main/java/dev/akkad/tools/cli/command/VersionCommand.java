package dev.akkad.tools.cli.command;

import dev.akkad.base.EtcdVersion;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Help;
import dev.akkad.tools.session.GlobalFlags;
import dev.akkad.tools.session.Session;

/** version, options. */
final class VersionCommand {
    static final Command<Session> VERSION = Command.<Session>of(
                    "version", "", "Prints the version of etcdctl", session -> {
                        session.println("etcdctl version: " + EtcdVersion.RELEASE);
                        session.println("API version: " + EtcdVersion.MINOR);
                    })
            .examples("version", "the etcd version that this tool matches");

    static final Command<Session> OPTIONS = Command.<Session>of(
                    "options",
                    "",
                    "Prints the global command line options",
                    session -> session.io().out().print(Help.options(GlobalFlags.ALL)))
            .examples("options", "flags accepted by every command");

    private VersionCommand() {}
}
