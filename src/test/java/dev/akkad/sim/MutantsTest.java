package dev.akkad.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.akkad.Group;
import dev.akkad.Quiet;
import dev.akkad.Slow;
import dev.akkad.Tier;
import dev.akkad.sim.options.Fault;
import dev.akkad.sim.options.Options;
import dev.akkad.sim.options.Setting;
import dev.akkad.sim.report.Report;
import dev.akkad.sim.report.Trace;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulation detects every mutant. {@code -Dakkad.mutants=vote-twice,read-local} runs only those. */
@ExtendWith(Quiet.class)
@Slow
final class MutantsTest {
    /** Each needs several long runs, which would take half of this package's time in the default tier. */
    private static final List<Mutant> COSTLY =
            named("append-unchecked,changes-overlap,published-unwritten,compaction-forgotten,founds-unanswered");

    /** How Java prints a record, a collection or an exception. One of etcd's own messages has a bracket. */
    private static final Pattern DUMP = Pattern.compile("\\[(?!lastIndex)|[{\\x00]|\\bjava\\.|\\bdev\\.akkad\\.");

    private static List<Mutant> named(String keys) {
        return Arrays.stream(keys.split(",", -1)).map(Mutant::named).toList();
    }

    static List<Mutant> mutants() {
        String keys = System.getProperty("akkad.mutants", "");
        if (!keys.isEmpty()) {
            return named(keys);
        }
        List<Mutant> affordable = Mutant.all().stream()
                .filter(mutant -> Tier.current() != Tier.CHECK || !COSTLY.contains(mutant))
                .toList();
        return Rotation.choose(3, affordable);
    }

    @ParameterizedTest
    @MethodSource("mutants")
    @Tier.Check
    @Group.Simulation
    void isConvicted(Mutant mutant) {
        Report report = mutant.convict();

        assertThat(mutant.isConvictedBy(report))
                .as("%s %s", mutant, report.findings())
                .isTrue();
        assertThat(report.findings())
                .as("%s is explained in sentences", mutant)
                .allSatisfy(finding ->
                        assertThat(finding.text()).doesNotContainPattern(DUMP).containsPattern("[.?…]$"));
        assertThat(mutant.isConvictedBy(Simulation.run(report.options())))
                .as("without %s the same seed is sound", mutant)
                .isFalse();
    }

    /** Without bit rot every checksum is right, so this run shows that the other patches do nothing while off. */
    @Test
    @Group.Simulation
    void aMutantWhoseBugIsNotReachedRunsAsTheShippedClasses() {
        Options options = Options.of(3).with(Setting.SECONDS, 6).with(Fault.BIT_ROT, 0);

        Report report = Simulation.run(options, Trace.NONE, Mutant.named("checksum-ignored"));

        assertThat(report).usingRecursiveComparison().isEqualTo(Simulation.run(options));
    }

    @Test
    void noDefectOutlivesItsRun() {
        assertThat(Defect.READ_LOCAL.whileOn(Defect.READ_LOCAL::isOn)).isTrue();

        assertThat(Defect.values()).noneMatch(Defect::isOn);
    }
}
