package dev.akkad.sim.pair;

import dev.akkad.raft.WitnessState;
import dev.akkad.sim.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What a simulated bucket or directory holds, and the ways in which such storage breaks its promises. */
final class WitnessObjects {
    private static final String STRANGER = "0000000000000057";
    private static final String FENCE = "/" + Long.MAX_VALUE;

    private record Version(String content, long writer, long sharedAtNanos) {}

    private final World world;
    private final boolean isDirectory;
    private final Set<String> folders = new HashSet<>();
    /** Only storage that lags has several versions of an object. */
    private final Map<String, List<Version>> objects = new TreeMap<>();
    /** Who first created each object beside its marker. Only the checks know this, so it survives every loss. */
    private final Map<String, Long> creators = new HashMap<>();

    private boolean ignoresConditions;
    private Duration lag = Duration.ZERO;

    WitnessObjects(World world, boolean isDirectory) {
        this.world = world;
        this.isDirectory = isDirectory;
    }

    static boolean isClaim(String name) {
        return name.matches(".*/\\d{1,18}");
    }

    void createFolder(String folder) {
        folders.add(folder);
    }

    boolean create(long member, String name, String content) throws IOException {
        String folder = name.substring(0, name.indexOf('/'));
        if (isDirectory && !folders.contains(folder)) {
            throw new IOException(folder + " does not exist");
        }
        if (ignoresConditions) {
            objects.remove(name);
        } else if (read(member, name).isPresent()) {
            return false;
        }
        objects.computeIfAbsent(name, absent -> new ArrayList<>())
                .add(new Version(content, member, world.loop().nowNanos() + lag.toNanos()));
        if (objects.containsKey(folder + "/0-marker")) {
            creators.putIfAbsent(name, member);
        }
        return true;
    }

    Optional<String> read(long member, String name) {
        return objects.getOrDefault(name, List.of()).stream()
                .filter(version -> version.writer() == member
                        || version.sharedAtNanos() <= world.loop().nowNanos())
                .map(Version::content)
                .findFirst();
    }

    Set<String> list(long member) {
        return objects.keySet().stream()
                .filter(name -> read(member, name).isPresent())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    boolean hasWon(long member, WitnessState pairing) {
        return creators.getOrDefault("%016x/%d".formatted(pairing.id(), pairing.pairingIndex()), 0L) == member;
    }

    /** As {@code cp -a} makes it. */
    WitnessObjects copy() {
        WitnessObjects copy = new WitnessObjects(world, isDirectory);
        copy.folders.addAll(folders);
        objects.forEach((name, versions) -> copy.objects.put(name, new ArrayList<>(versions)));
        return copy;
    }

    /** Adds the id of a cluster that was founded empty. */
    WitnessObjects withStranger() {
        folders.add(STRANGER);
        put(0, STRANGER + "/0-marker", "history 57\nindex 5\nfounding 57\n");
        put(0, STRANGER + "/probe-0", "57\n");
        return this;
    }

    WitnessObjects fenced() {
        folders.forEach(folder -> put(0, folder + FENCE, "fence\n"));
        return this;
    }

    Set<String> fences() {
        return objects.keySet().stream().filter(name -> name.endsWith(FENCE)).collect(Collectors.toSet());
    }

    /** Without a condition. */
    void put(long member, String name, String content) {
        objects.put(name, new ArrayList<>(List.of(new Version(content, member, 0))));
    }

    void empty() {
        objects.clear();
        folders.clear();
    }

    /** As a recursive delete does before it reaches the marker. */
    void loseClaims() {
        objects.keySet().removeIf(name -> isClaim(name.replaceFirst("-by-.*", "")));
    }

    void ignoreConditions() {
        ignoresConditions = true;
    }

    /** A member sees the other's writes only after this time, as with a cache or with asynchronous replication. */
    void lagBy(Duration time) {
        lag = time;
    }
}
