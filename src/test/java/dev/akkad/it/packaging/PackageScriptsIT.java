package dev.akkad.it.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.akkad.Group;
import dev.akkad.SharesTheMachine;
import dev.akkad.it.cluster.Shell;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the package's scripts ask of systemd, in a namespace where a script stands in for systemctl. */
@SharesTheMachine
@Group.Packages
final class PackageScriptsIT {
    private static final String SYSTEMCTL = """
            #!/bin/sh
            case $* in
              show*) cat /run/state ;;
              *try-restart*backup*) echo try-restart-backup >>/run/calls ;;
              *stop*backup*) echo stop-backup >>/run/calls ;;
              *stop*) echo inactive >/run/state; echo stop >>/run/calls ;;
              *--no-block*start*) echo start >>/run/calls ;;
              *start* | *disable* | *mask*) echo "$*" >>/run/calls ;;
            esac
            """;

    /** deb-systemd-invoke looks for policy-rc.d in /usr/sbin. */
    private static final String RUN = """
            mount -t tmpfs none /run && mount -t tmpfs none /usr/sbin
            mkdir -p /run/systemd/system /run/bin && : >/run/calls && echo "$STATE" >/run/state
            printf %s "$SYSTEMCTL" >/run/bin/systemctl
            printf '#!/bin/sh\\nexit %s\\n' "$POLICY" >/usr/sbin/policy-rc.d
            chmod +x /run/bin/systemctl /usr/sbin/policy-rc.d
            for unasked in systemd-sysusers deb-systemd-helper install; do ln -s /bin/true /run/bin/$unasked; done
            export PATH="/run/bin:$PATH"
            echo "$STEPS" | tr / '\\n' | while read -r script arguments; do
              sh "deploy/debian/control/$script" $arguments >&2
            done
            xargs </run/calls
            """;

    @ParameterizedTest
    @CsvSource({
        "active,     0,   preinst upgrade 0.1 / postinst configure 0.1,   stop start try-restart-backup",
        "activating, 0,   preinst upgrade 0.1 / postinst configure 0.1,   stop start try-restart-backup",
        "active,     0,   preinst upgrade 0.1 / postrm abort-upgrade 0.1, stop start",
        "active,     101, preinst upgrade 0.1 / postinst configure 0.1,   ''",
        "inactive,   0,   preinst upgrade 0.1 / postinst configure 0.1,   try-restart-backup",
        "inactive,   0,   preinst install / postinst configure,           ''",
        "active,     0,   preinst upgrade 0.1 / postrm remove / postinst configure, stop",
        "active,     0,   prerm remove / postrm remove,                   stop-backup stop"
    })
    void onlyARunningMemberIsRestartedAndNothingWaitsForIt(String state, String policy, String steps, String calls) {
        Shell.Result probe =
                Shell.run(Duration.ofSeconds(60), Map.of(), List.of("unshare", "--map-root-user", "--mount", "true"));
        assumeTrue(probe.exit() == 0, "this machine allows no user namespaces: " + probe.stderr());
        Map<String, String> variables =
                Map.of("STATE", state, "POLICY", policy, "STEPS", steps, "SYSTEMCTL", SYSTEMCTL);
        List<String> command = List.of("unshare", "--map-root-user", "--mount", "sh", "-ec", RUN);

        assertThat(Shell.run(Duration.ofSeconds(60), variables, command).ok()).isEqualTo(calls);
    }
}
