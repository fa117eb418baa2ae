package dev.akkad.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Judges;
import dev.akkad.it.cluster.Program;
import dev.akkad.it.cluster.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs the commands in a program's advice as an operator would: pasted into a shell. */
public final class Hints {
    private static final Pattern COMMAND = Pattern.compile(" +(\\w+=\\S* )*(akkadctl|akkadutl|etcdctl|etcdutl) .*");

    private Hints() {}

    /**
     * @param typed the answer to each prompt for a password
     * @return the output of all
     */
    public static String run(String advice, Path directory, String typed) {
        List<String> commands =
                advice.lines().filter(COMMAND.asMatchPredicate()).toList();
        assertThat(commands).as(advice).isNotEmpty();
        String path =
                Program.CHECKOUT.resolve("bin") + ":" + Judges.etcdutl().getParent() + ":" + System.getenv("PATH");
        StringBuilder output = new StringBuilder();
        for (String command : commands) {
            String script = "cd \"$0\" && " + command;
            output.append(Shell.run(
                            Subject.LIMIT.multipliedBy(2),
                            Map.of("PATH", path),
                            List.of("bash", "-c", script, directory.toString()),
                            typed + "\n")
                    .ok());
        }
        return output.toString();
    }
}
