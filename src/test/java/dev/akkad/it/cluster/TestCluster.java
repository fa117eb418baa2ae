package dev.akkad.it.cluster;

import static java.util.stream.Collectors.joining;

import dev.akkad.Eventually;
import dev.akkad.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A cluster of 1 to 5 members on loopback, with free ports and new data directories.
 *
 * <p>Members of akkad run in this JVM. They are processes if the test says so ({@link AsProcesses}, {@link #in}).
 *
 * <p>{@link ClusterExtension} closes every cluster, and keeps the logs if the test failed.
 */
public final class TestCluster implements Members, AutoCloseable {
    private static final Duration ELECTION_LIMIT = Duration.ofSeconds(60);
    private static final String[] IMPATIENT = {"--election-timeout=500", "--strict-reconfig-check=false"};
    private static final Pattern SHOWN = Pattern.compile("(\\d+):\\d+");
    private static final Pattern HASH = Pattern.compile("\\d+ -?\\d+");

    private final Path directory = ClusterExtension.newDirectory();
    private final Program program;
    private final List<ClusterMember> members = new CopyOnWriteArrayList<>();
    private final Map<String, EtcdClient> clients = new HashMap<>();
    private Form form = ClusterExtension.form();
    private String[] flagsOfJoiners = {};
    private boolean hasAuthentication;

    private TestCluster(Program program, int size) {
        this.program = program;
        IntStream.range(0, size).forEach(index -> define());
        ClusterExtension.closeAtTheEnd(this::close);
    }

    /** A running cluster, all members ready. */
    public static TestCluster of(int size, String... flags) {
        return of(Program.underTest(), size, flags);
    }

    /** The same with a program other than the one under test, to compare with. */
    public static TestCluster of(Program program, int size, String... flags) {
        return create(program, size, flags).started();
    }

    /**
     * A running cluster that, in this JVM, elects after half a second and changes its membership without five seconds
     * of health first. A busy machine may unseat its leader.
     */
    public static TestCluster impatient(int size, String... flags) {
        TestCluster cluster = create(size, flags);
        if (cluster.isInThisJvm()) {
            cluster.flagsOfJoiners = IMPATIENT;
            cluster.members.forEach(member -> member.flags(IMPATIENT));
        }
        return cluster.started();
    }

    /** A running cluster of akkad and one of etcd, for tests that send the same requests to both. */
    public static Map<Program, TestCluster> ofEachProgram(int size, String... flags) {
        Map<Program, TestCluster> clusters = new EnumMap<>(Program.class);
        for (Program program : Program.values()) {
            clusters.put(program, of(program, size, flags));
        }
        return clusters;
    }

    /** The only member of a running cluster. */
    public static ClusterMember single(Program program, String... flags) {
        return of(program, 1, flags).member(0);
    }

    /** A cluster that is not started yet. */
    public static TestCluster create(int size, String... flags) {
        return create(Program.underTest(), size, flags);
    }

    public static TestCluster create(Program program, int size, String... flags) {
        TestCluster cluster = new TestCluster(program, size);
        cluster.members.forEach(member -> member.flags(flags));
        return cluster;
    }

    /** Later starts have this form, whatever the tier. */
    public TestCluster in(Form otherForm) {
        form = otherForm;
        members.forEach(member -> member.in(otherForm));
        return this;
    }

    /** Returns after {@link #startAll}. */
    public TestCluster started() {
        startAll();
        return this;
    }

    /** Starts every member that does not run, together, and waits until they are ready. */
    public void startAll() {
        List<ClusterMember> down =
                members.stream().filter(member -> !member.isAlive()).toList();
        down.forEach(member -> member.start(initialCluster()));
        down.forEach(ClusterMember::awaitReady);
    }

    /** Starts one member and waits until it is ready. */
    public void start(int index) {
        launch(index);
        member(index).awaitReady();
    }

    /** Starts one member without waiting: without a quorum it never gets ready. */
    public void launch(int index) {
        member(index).start(initialCluster());
    }

    /** Defines one more member, not yet added or started, with the flags for joining. */
    public ClusterMember enlarge() {
        return define().flags(flagsOfJoiners).flags("--initial-cluster-state=existing");
    }

    /** Adds a learner through the first member, starts it and waits until it is ready. */
    public ClusterMember addLearner(String... flags) {
        ClusterMember learner = enlarge().flags(flags);
        etcdctl(0)
                .run("member", "add", learner.name(), "--learner", "--peer-urls=" + learner.peerUrl())
                .ok();
        start(size() - 1);
        return learner;
    }

    private ClusterMember define() {
        List<Integer> ports = Ports.free(2);
        ClusterMember member =
                new ClusterMember(program, "m" + (size() + 1), directory, ports.get(0), ports.get(1)).in(form);
        members.add(member);
        return member;
    }

    public ClusterMember member(int index) {
        return members.get(index);
    }

    public List<ClusterMember> members() {
        return List.copyOf(members);
    }

    @Override
    public int size() {
        return members.size();
    }

    @Override
    public boolean isAlive(int index) {
        return member(index).isAlive();
    }

    @Override
    public String name(int index) {
        return member(index).name();
    }

    @Override
    public String incarnation(int index) {
        return member(index).incarnation();
    }

    @Override
    public Endpoint endpoint(int index) {
        return client(index);
    }

    public Path directory() {
        return directory;
    }

    /** {@code m1=http://…,m2=http://…} */
    public String initialCluster() {
        return members.stream()
                .flatMap(member -> member.peerUrls().stream().map(url -> member.name() + "=" + url))
                .collect(joining(","));
    }

    /** All endpoints, separated by commas. */
    public String endpoints() {
        return members.stream().map(ClusterMember::endpoint).collect(joining(","));
    }

    /** Adds root with the password "secret". From now on {@link #etcdctl} logs in as root. */
    public void enableAuthentication() {
        List.of("user add root:secret", "user grant-role root root", "auth enable")
                .forEach(command -> etcdctl(0).run(command.split(" ", -1)).ok());
        hasAuthentication = true;
        Eventually.holds(
                "all members have applied it",
                () -> running()
                        .allMatch(index -> new Etcdctl(member(index).endpoint())
                                .run("get", "k", "--consistency=s")
                                .stderr()
                                .contains("user name is empty")));
    }

    /** etcdctl with all endpoints. */
    public Etcdctl etcdctl() {
        return etcdctl(endpoints());
    }

    /** etcdctl with one endpoint. */
    public Etcdctl etcdctl(int index) {
        return etcdctl(member(index).endpoint());
    }

    private Etcdctl etcdctl(String endpoints) {
        Etcdctl etcdctl = new Etcdctl(endpoints);
        return hasAuthentication ? etcdctl.with("--user=root:secret") : etcdctl;
    }

    boolean isInThisJvm() {
        return form == Form.THIS_JVM && program == Program.AKKAD;
    }

    /** A client of one member only, without retries; shared, and closed with the cluster. */
    public synchronized EtcdClient client(int index) {
        return clients.computeIfAbsent(member(index).endpoint(), EtcdClient::new);
    }

    /** The leader as the responding members report it; waits until the leader confirms it. */
    public int leader() {
        return Eventually.find("a leader", ELECTION_LIMIT, () -> {
            OptionalInt leader = leaderAmong(IntStream.range(0, size()).toArray());
            return leader.isPresent() ? Optional.of(leader.getAsInt()) : Optional.empty();
        });
    }

    /** The member among these that reports being the leader, if any. */
    public OptionalInt leaderAmong(int... candidates) {
        return IntStream.of(candidates)
                .filter(index -> member(index).isAlive())
                .filter(index -> hasAuthentication
                        ? member(index).metric("etcd_server_is_leader") == 1
                        : client(index).leads())
                .findFirst();
    }

    public int follower() {
        int leader = leader();
        return IntStream.range(0, size())
                .filter(index -> index != leader && member(index).isAlive())
                .findFirst()
                .orElseThrow();
    }

    public int[] others(int... excluded) {
        return IntStream.range(0, size())
                .filter(index -> IntStream.of(excluded).noneMatch(other -> other == index))
                .toArray();
    }

    /**
     * Waits until all running members have reached the newest revision that any of them shows now, and have the same
     * hash there. Under writes, members queried one after the other never show the same revision.
     */
    public void awaitSameHash(Duration limit) {
        Map<String, String> seen = new TreeMap<>();
        try {
            long revision = Eventually.find("the revision of each member", limit, this::newestRevision);
            Eventually.holds("the same hash on all members", limit, () -> {
                seen.clear();
                running().forEach(index -> seen.put(name(index), client(index).hashKv(revision)));
                Set<String> hashes = Set.copyOf(seen.values());
                return hashes.size() == 1
                        && HASH.matcher(hashes.iterator().next()).matches();
            });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + ", but " + seen, e);
        }
    }

    /** Waits until all running members have applied what this one has applied by now. */
    public void awaitAppliedByAll(int index) {
        long applied = client(index).status().getRaftAppliedIndex();
        Eventually.holds(
                "all members have applied entry " + applied,
                () -> running().allMatch(other -> client(other).applied() >= applied));
    }

    private Optional<Long> newestRevision() {
        List<Matcher> shown =
                running().mapToObj(index -> SHOWN.matcher(client(index).hash())).toList();
        return shown.stream().allMatch(Matcher::matches)
                ? shown.stream().map(matcher -> Long.valueOf(matcher.group(1))).max(Long::compare)
                : Optional.empty();
    }

    private IntStream running() {
        return IntStream.range(0, size()).filter(index -> member(index).isAlive());
    }

    /** Waits until each member that runs sees all members, and no other node, Up in the Akka Cluster. */
    public void awaitAllUp(Duration limit) {
        for (ClusterMember member : members) {
            if (member.isAlive()) {
                Eventually.holds(
                        member.name() + " sees all members Up in the Akka Cluster",
                        limit,
                        () -> HttpPage.get(member.clientUrl() + "/metrics")
                                .lines("akkad_cluster")
                                .equals(List.of(
                                        "akkad_cluster_members{status=\"up\"} " + size(),
                                        "akkad_cluster_unreachable_members 0")));
            }
        }
    }

    /** Ends all members, whatever happened to them, and deletes their data. */
    @Override
    public synchronized void close() {
        clients.values().forEach(EtcdClient::close);
        clients.clear();
        members.forEach(ClusterMember::close);
        members.forEach(member -> FileTree.delete(member.dataDirectory()));
    }
}
