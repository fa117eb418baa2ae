package dev.akkad.tools.setup;

import dev.akkad.base.Checks;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.store.level.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which members a cluster has, and which of their hosts run its backup.
 *
 * @param folders by member, each with a slash at its end; a member whose folder was taken away has none
 * @param backupHosts the first consults the backup before a founding
 */
record Layout(List<Host> members, Map<String, String> folders, List<String> backupHosts) {
    private record Found(String folder, Host host) {
        boolean isRenamed() {
            return !folder.equals(host.name() + "/");
        }
    }

    static Layout read(Draft draft) throws IOException {
        List<Found> found = foldersIn(draft);
        String first = found.get(0).folder() + MemberFile.NAME;
        SettingsText last =
                SettingsText.read(draft, draft.exists(Folders.RECORDS + first) ? Folders.RECORDS + first : first);
        Map<String, Host> ordered = listed(last.orEmpty("initial-cluster"));
        Map<String, String> folders = new HashMap<>();
        for (Found each : found) {
            String name = each.host().name();
            boolean isCopy = each.isRenamed() && (folders.containsKey(name) || !ordered.containsKey(name));
            if (!isCopy || folders.isEmpty()) {
                folders.put(name, each.folder());
                ordered.put(name, each.host());
            }
        }
        String consulting = last.orEmpty("backup-member");
        List<String> backupHosts = ordered.keySet().stream()
                .filter(name -> name.equals(consulting)
                        || folders.containsKey(name) && draft.exists(folders.get(name) + Credential.BACKUP.certificate))
                .sorted(Comparator.comparing(name -> !name.equals(consulting)))
                .toList();
        return new Layout(List.copyOf(ordered.values()), folders, backupHosts);
    }

    /** Those that have their member's name come first. */
    private static List<Found> foldersIn(Draft draft) throws IOException {
        List<Found> found = new ArrayList<>();
        for (Path folder : Directories.list(draft.path(""), path -> Files.exists(path.resolve(MemberFile.NAME)))) {
            FlagValues values = MemberFile.read(folder.resolve(MemberFile.NAME), new ArrayList<>());
            EtcdUrl peer = values.urls("initial-advertise-peer-urls").get(0);
            int clientPort = values.urls("advertise-client-urls").get(0).port();
            found.add(new Found(folder.getFileName() + "/", Host.at(values.text("name"), peer, clientPort)));
        }
        if (found.isEmpty()) {
            throw new IOException(
                    draft.path("") + " has no member's folder; copy them to their hosts, and keep them here too");
        }
        found.sort(Comparator.comparing(Found::isRenamed).thenComparing(Found::folder));
        return found;
    }

    private static Map<String, Host> listed(String initialCluster) {
        Map<String, Host> hosts = new LinkedHashMap<>();
        for (String entry : initialCluster.split(",", -1)) {
            String[] sides = entry.strip().split("=", 2);
            if (sides.length == 2) {
                EtcdUrl peer = EtcdUrl.parse(sides[1]);
                hosts.putIfAbsent(sides[0], Host.at(sides[0], peer, peer.port() - 1));
            }
        }
        return hosts;
    }

    Layout with(Host added) {
        Map<String, String> more = new HashMap<>(folders);
        more.put(added.name(), added.name() + "/");
        List<Host> all = Stream.concat(members.stream(), Stream.of(added)).toList();
        Host.requireDistinct(all);
        return new Layout(all, more, backupHosts);
    }

    /** Its backup moves to the first of the {@code trusted} members that runs none. */
    Layout without(String name, List<String> trusted) {
        requireMember(name);
        Map<String, String> fewer = new HashMap<>(folders);
        fewer.remove(name);
        Checks.require(!fewer.isEmpty(), "%s is the last member that has a folder", name);
        List<Host> rest =
                members.stream().filter(host -> !host.name().equals(name)).toList();
        List<String> moved = Stream.concat(backupHosts.stream(), trusted.stream())
                .filter(host -> !host.equals(name))
                .distinct()
                .limit(backupHosts.size())
                .toList();
        return new Layout(rest, fewer, moved);
    }

    Layout withBackupOn(List<String> hosts, List<String> trusted) {
        Checks.require(!hosts.isEmpty(), "--backup-hosts names no member");
        for (String name : hosts) {
            requireMember(name);
            Checks.require(trusted.contains(name), "%s is revoked, or has no folder here", name);
        }
        return new Layout(members, folders, hosts.stream().distinct().toList());
    }

    private void requireMember(String name) {
        List<String> names = members.stream().map(Host::name).toList();
        Checks.require(names.contains(name), "no member is named %s (expected: %s)", name, String.join(", ", names));
    }

    /** In the order of the members. */
    List<String> memberFolders() {
        return foldersOf(members.stream().map(Host::name).toList());
    }

    List<String> backupFolders() {
        return foldersOf(backupHosts);
    }

    List<String> foldersOf(List<String> names) {
        return names.stream()
                .flatMap(name -> Stream.ofNullable(folders.get(name)))
                .toList();
    }

    String initialCluster() {
        return members.stream()
                .map(host -> host.name() + "=" + host.url(host.peerPort()))
                .collect(Collectors.joining(","));
    }

    String endpoints() {
        return members.stream().map(host -> host.url(host.clientPort())).collect(Collectors.joining(","));
    }
}
