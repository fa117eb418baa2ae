package dev.akkad;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameStartingWith;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeJars;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the code against the table of packages in docs/internals/code-map.md, and the pages against the code. */
@ArchTag("slow")
@AnalyzeClasses(
        packages = {"dev.akkad", "akka.remote.artery.tcp", "org.iq80.leveldb.impl"},
        importOptions = {DoNotIncludeTests.class, DoNotIncludeJars.class})
final class ArchitectureTest {
    private static final String ROOT = "dev.akkad";
    private static final ArchitecturePage PAGE = ArchitecturePage.read();

    private static final Map<String, List<String>> TOP_PACKAGES = PAGE.topPackages();
    private static final List<String> PACKAGES = PAGE.packages();

    private static final DescribedPredicate<JavaClass> PURE = resideInAnyPackage(
                    trees("base.heap", "raft", "machine", "sim.check"))
            .or(resideInAPackage(ROOT + ".base"))
            .and(notIn(tree("machine.wire")));

    /** What the simulation replays from a seed. */
    private static final String[] REPLAYED =
            trees("base", "raft", "machine", "store", "member", "tools.cutover", "sim.check");

    /** The classes that create the real clock, random generator and threads, which all others get injected. */
    private static final String ADAPTERS = tree("member.runtime.system");

    /** The threads of the real disks, which the simulation replaces by those of {@code store.memory}. */
    private static final String DISK_THREADS = "dev.akkad.store.(journal.SegmentKeeper|table.TablesBuilder)";

    /** Loaded only by a test that has gRPC itself. */
    private static final String GRPC_ADAPTERS = "dev.akkad.embed.sim.Simulated";

    private static final String GRPC_RESOLVER = "dev.akkad.embed.jetcd.ClusterResolver";

    /** Tests that run akkadctl in their own JVM would not miss a class. */
    @ArchTest
    static void akkadctlsJarHasEveryClassThatItUses(JavaClasses classes) throws IOException {
        String pom = Files.readString(Path.of("pom.xml"));
        int start = pom.indexOf("<classifier>ctl</classifier>");
        List<PathMatcher> packed = Pattern.compile("<include>(.*)</include>")
                .matcher(pom.substring(start, pom.indexOf("</includes>", start)))
                .results()
                .map(include -> FileSystems.getDefault().getPathMatcher("glob:" + include.group(1)))
                .toList();

        assertThat(
                        classes
                                .get("dev.akkad.tools.training.akkadctl.Training")
                                .getTransitiveDependenciesFromSelf()
                                .stream()
                                .map(use ->
                                        Path.of(use.getTargetClass().getName().replace('.', '/')))
                                .filter(file -> file.startsWith("dev/akkad"))
                                .distinct())
                .contains(Path.of("dev/akkad/tools/client/Connection"))
                .allMatch(file -> packed.stream().anyMatch(include -> include.matches(file)));
    }

    @ArchTest
    static void theTableListsEveryPackage(JavaClasses classes) {
        assertThat(classes.stream()
                        .map(JavaClass::getPackageName)
                        .filter(name -> name.startsWith(ROOT + "."))
                        .map(name -> name.substring(ROOT.length() + 1))
                        .filter(name -> !name.startsWith("machine.wire.pb.") && !name.equals("build"))
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(PACKAGES);
    }

    @ArchTest
    static final ArchRule NO_PACKAGE_IS_PART_OF_A_CYCLE =
            slices().matching("dev.(**)").should().beFreeOfCycles();

    @ArchTest
    static void packagesImportOnlyFromAboveThemInTheTable(JavaClasses classes) {
        for (String name : PACKAGES) {
            noClasses()
                    .that(resideInAPackage(ROOT + "." + name))
                    .should()
                    .dependOnClassesThat(resideInAnyPackage(forbiddenTo(name)))
                    .check(classes);
        }
    }

    @ArchTest
    static void thePackagesStandInTheOrderOfTheTopPackages(JavaClasses classes) {
        List<String> tops = List.copyOf(TOP_PACKAGES.keySet());

        assertThat(PACKAGES.stream().map(ArchitectureTest::top).toList())
                .hasSameElementsAs(tops)
                .isSortedAccordingTo(Comparator.comparingInt(tops::indexOf));
    }

    @ArchTest
    static void everyClassAndMemberThatThePagesNameExists(JavaClasses classes) {
        assertThat(PAGE.codeNames())
                .isNotEmpty()
                .allSatisfy(name -> assertThat(exists(name, classes)).as(name).isTrue());
    }

    /** A path may lead into a directory that an operator has moved into the place of the member's own. */
    @ArchTest
    static void whatChangesAFileOfTheStoreByItsPathAsksTheTenancy(JavaClasses classes) {
        Pattern changes = Pattern.compile("java.nio.file.Files.(write|delete|move|create|copy|set|newOutput|newByte).*"
                + "|java.io.(FileOutputStream|RandomAccessFile).<init>.*|java.io.File.(delete|renameTo|mkdir).*"
                + "|java.nio.channels.FileChannel.open.*");

        assertThat(classes.that(resideInAPackage(tree("store"))).stream()
                        .flatMap(type -> type.getCodeUnits().stream())
                        .filter(code -> calls(code, changes) && !calls(code, Pattern.compile(".*Tenancy.own.*")))
                        .map(code -> code.getOwner().getSimpleName() + "." + code.getName()))
                .as("only those that read, take the lock, or write outside the data directory")
                .containsExactlyInAnyOrder(
                        "BoltFile.open",
                        "CheckedTable.<init>",
                        "Directories.sync",
                        "DirectoryLock.take",
                        "LogPages.<init>",
                        "NativeLibrary.unpack",
                        "OfflineStore.copyAsTables",
                        "SnapshotFile.openVerified",
                        "TableFile.<init>");
    }

    private static boolean calls(JavaCodeUnit code, Pattern target) {
        return code.getCallsFromSelf().stream()
                .anyMatch(call -> target.matcher(call.getTarget().getFullName()).matches());
    }

    @ArchTest
    static final ArchRule THE_CORE_KNOWS_ONLY_PLAIN_JAVA_AND_TWO_PARSERS = classes()
            .that(PURE)
            .should()
            .onlyDependOnClassesThat(
                    PURE.or(resideInAnyPackage("java.lang", "java.lang.annotation", "java.lang.invoke"))
                            .or(resideInAnyPackage("java.lang.runtime", "java.util..", "java.nio.charset"))
                            .or(resideInAnyPackage("org.jspecify.."))
                            .or(resideInAnyPackage("com.google.protobuf", "com.fasterxml.jackson.core.."))
                            .or(type(StringWriter.class))
                            .or(type(IOException.class))) // which those parsers declare also for bytes in memory
            .because("the core must run anywhere, the simulation above all");

    @ArchTest
    static void thePartsOfTheMachineStandAlone(JavaClasses classes) {
        for (String part : trees("machine.mvcc", "machine.lease", "machine.auth", "machine.lineage", "sim.check")) {
            noClasses()
                    .that(resideInAPackage(part))
                    .should()
                    .dependOnClassesThat(resideInAPackage(ROOT + "..").and(notIn(part, ROOT + ".base")))
                    .check(classes);
        }
    }

    @ArchTest
    static final ArchRule THE_SIMULATOR_NEEDS_ONLY_MEMBERS = noClasses()
            .that(resideInAPackage(tree("sim")).and(notIn(trees("sim.engine", "sim.cli"))))
            .should()
            .dependOnClassesThat(
                    resideInAnyPackage(trees("api", "server", "tools", "embed")).and(notIn(tree("tools.cutover"))))
            .because("it replaces the ports, and akkad-embed packs it without most tools");

    @ArchTest
    static final ArchRule THE_RULES_OF_BELONGING_HAVE_NO_EFFECTS = noClasses()
            .that(resideInAnyPackage(tree("member.membership.belonging")))
            .should()
            .dependOnClassesThat(resideInAnyPackage("akka..", "org.slf4j..", "java.io..", tree("member.health.meter")))
            .because("their callers send, record and log");

    @ArchTest
    static final ArchRule AKKA_STAYS_WITH_THE_ACTORS =
            only(List.of("member", "sim", "server"), "Apache Pekko is the way out if Akka closes", "akka..");

    @ArchTest
    static final ArchRule VERTX_IS_NOT_SHIPPED =
            only(List.of("embed.sim"), "only a user's jetcd brings it, and needs its timers in a world", "io.vertx..");

    @ArchTest
    static final ArchRule CLUSTER_AND_REMOTING_HIDE_BEHIND_THE_PEER_TRANSPORT = only(
            List.of("member.peer.remote"), "the simulation brings its own network", "akka.cluster..", "akka.remote..");

    @ArchTest
    static final ArchRule CLIENTS_KNOW_A_MEMBER_BY_ITS_WIRE = noClasses()
            .that(resideInAnyPackage(trees(
                            "bench",
                            "tools.client",
                            "tools.parser",
                            "tools.print",
                            "tools.session",
                            "tools.cli.command"))
                    .and(notIn(tree("bench.cli"))))
            .should()
            .dependOnClassesThat(resideInAnyPackage(trees("store", "member", "api", "server", "sim")))
            .because("they work on etcd as well, and load nothing that they do not need");

    @ArchTest
    static final ArchRule ONLY_THE_SIMULATION_KNOWS_A_DEFECT = noClasses()
            .that(notIn(tree("sim")))
            .should()
            .dependOnClassesThat(simpleName("Defect"))
            .because("a deliberate bug is a patch in src/main/mutants");

    @ArchTest
    static final ArchRule THE_SIMULATOR_IS_LOADED_BY_NAME =
            only(List.of("sim"), "akkad-sim.jar is not on the class path", tree("sim"));

    @ArchTest
    static final ArchRule THE_BENCHMARKS_ARE_LOADED_BY_NAME =
            only(List.of("bench"), "akkad-bench.jar is not on the class path", tree("bench"));

    @ArchTest
    static final ArchRule ONE_CLASS_KNOWS_THE_LAB = noClasses()
            .that(notIn(tree("server.lab")).and(DescribedPredicate.not(simpleName("LabHook"))))
            .should()
            .dependOnClassesThat(resideInAnyPackage(tree("server.lab")))
            .because("a member without --lab must hold nothing of it");

    @ArchTest
    static final ArchRule ONE_CLASS_KNOWS_THE_PAGE = noClasses()
            .that(notIn(tree("api.console"))
                    .and(DescribedPredicate.not(nameMatching(".*\\.(PageHook|PlaygroundHook(\\$Child)?)"))))
            .should()
            .dependOnClassesThat(resideInAnyPackage(tree("api.console")))
            .because("a member without --listen-page-url must hold nothing of it");

    @ArchTest
    static final ArchRule TRACING_IS_LOADED_BY_NAME = only(
            List.of("server.tracing"),
            "its libraries are not on the class path",
            "io.opentelemetry..",
            tree("server.tracing"));

    @ArchTest
    static final ArchRule THE_EMBEDDING_API_BRINGS_NO_LIBRARY = classes()
            .that(resideInAnyPackage(tree("embed"))
                    .and(DescribedPredicate.not(nameStartingWith(GRPC_ADAPTERS).or(nameStartingWith(GRPC_RESOLVER)))))
            .should()
            .onlyDependOnClassesThat(resideInAnyPackage(tree("embed"), "java..", "org.junit..", "org.jspecify.."))
            .because("it shares the class path of somebody else's test");

    @ArchTest
    static final ArchRule THE_ENGINE_NEEDS_NO_TOOL = noClasses()
            .that(resideInAPackage(tree("sim.engine")))
            .should()
            .dependOnClassesThat(resideInAPackage(tree("tools")))
            .because("akkad-embed leaves most of them out");

    @ArchTest
    static final ArchRule NO_SERVER_KNOWS_THE_ENGINE = noClasses()
            .that(notIn(tree("sim.engine"), tree("embed")))
            .should()
            .dependOnClassesThat(resideInAnyPackage(tree("sim.engine"), tree("embed")))
            .because("what resets a cluster or loses its answers must be out of a server's reach");

    @ArchTest
    static final ArchRule NOTHING_WAITS_FOR_GOSSIP = noClasses()
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                    "akka.actor.typed.receptionist..",
                    "akka.cluster.ddata..",
                    "akka.cluster.pubsub..",
                    "akka.cluster.singleton..",
                    "akka.cluster.typed.internal.receptionist.."))
            .because("a member that is gone for good keeps gossip from converging, and must not keep us from serving");

    @ArchTest
    static final ArchRule TIME_CHANCE_AND_THREADS_ARE_INJECTED = noClasses()
            .that(resideInAnyPackage(REPLAYED).and(notIn(ADAPTERS)))
            .and()
            .haveNameNotMatching(DISK_THREADS)
            .and()
            .doNotHaveSimpleName("SimpleServer") // only the lab and the tools have one
            .and()
            .doNotHaveSimpleName("DaemonThreads") // a call of it is forbidden instead
            .should()
            .accessTargetWhere(ForbiddenCalls.FORBIDDEN)
            .because("the simulation replays these packages from a seed");

    @ArchTest
    static final ArchRule ACTORS_NEVER_ASK = noClasses()
            .should()
            .accessTargetWhere(ForbiddenCalls.ASK)
            .because("ask leaves the actor's thread, and starts one per request on two processors");

    private static ArchRule only(List<String> packages, String reason, String... library) {
        return noClasses()
                .that(resideInAPackage(ROOT + "..").and(notIn(trees(packages.toArray(String[]::new)))))
                .should()
                .dependOnClassesThat(resideInAnyPackage(library))
                .because(reason);
    }

    private static DescribedPredicate<JavaClass> notIn(String... packages) {
        return DescribedPredicate.not(resideInAnyPackage(packages));
    }

    /** A package and its subpackages. It must exist, or a rule about it could never fail. */
    private static String tree(String name) {
        assertThat(PACKAGES).contains(name);
        return ROOT + "." + name + "..";
    }

    private static String[] trees(String... names) {
        return Stream.of(names).map(ArchitectureTest::tree).toArray(String[]::new);
    }

    /** What a package must not depend on: later rows, the top packages that its own may not import, and the root. */
    private static String[] forbiddenTo(String name) {
        Stream<String> forbidden = PACKAGES.stream()
                .filter(other -> top(other).equals(top(name))
                        ? PACKAGES.indexOf(other) > PACKAGES.indexOf(name)
                        : !TOP_PACKAGES.get(top(name)).contains(top(other)))
                .map(other -> ROOT + "." + other);
        return Stream.concat(forbidden, Stream.of(ROOT, ROOT + ".build")).toArray(String[]::new);
    }

    private static String top(String name) {
        return name.split("\\.", -1)[0];
    }

    /** Whether there is a class {@code Type}, or one with the method, field or nested type {@code Type.member}. */
    private static boolean exists(String name, JavaClasses classes) {
        String[] parts = name.split("\\.", -1);
        Stream<JavaClass> types =
                classes.stream().filter(type -> type.getSimpleName().equals(parts[0]));
        if (parts.length == 1) {
            return types.findAny().isPresent() || TestSources.find(name).isPresent();
        }
        return types.anyMatch(type -> classes.contain(type.getName() + "$" + parts[1])
                || type.getMembers().stream()
                        .anyMatch(member -> member.getName().equals(parts[1])));
    }
}
