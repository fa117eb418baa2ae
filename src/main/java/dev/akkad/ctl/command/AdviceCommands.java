package dev.akkad.ctl.command;

import dev.akkad.base.Shell;
import dev.akkad.ctl.cli.Environment;
import dev.akkad.ctl.client.Address;
import dev.akkad.wire.pb.verdictpb.VerdictResponse;
import java.util.ArrayList;
import java.util.List;

/** Completes the commands of a verdict with this call's endpoint and credentials, but never with a secret. */
final class AdviceCommands {
    private static final List<String> FLAGS = List.of(
            "cacert",
            "cert",
            "key",
            "insecure-transport",
            "insecure-skip-tls-verify",
            "user",
            "password-file",
            "auth-jwt-token-file",
            "dial-timeout",
            "command-timeout");

    private final Session session;
    private final Address judge;

    AdviceCommands(Session session, Address judge) {
        this.session = session;
        this.judge = judge;
    }

    /** Quoted for a shell. The endpoints go into their variable, since the flag is refused where that is exported. */
    List<String> words(VerdictResponse.Command command) {
        String endpoints =
                command.getEndpointsCount() == 0 ? judge.text() : String.join(",", command.getEndpointsList());
        List<String> words = new ArrayList<>(List.of("ETCDCTL_ENDPOINTS=" + Shell.quote(endpoints), "akkadctl"));
        command.getArgumentsList().stream().map(Shell::quote).forEach(words::add);
        FLAGS.stream()
                .filter(this::isOnCommandLine)
                .forEach(flag -> words.add("--" + flag + "=" + Shell.quote(value(flag))));
        return words;
    }

    private boolean isOnCommandLine(String flag) {
        return session.flags().isGiven(flag)
                && session.environment()
                        .getOrDefault(Environment.variable(GlobalFlags.VARIABLES, flag), "")
                        .isEmpty();
    }

    private String value(String flag) {
        String value = session.flags().text(flag);
        return flag.equals("user") ? value.split(":", 2)[0] : value;
    }
}
