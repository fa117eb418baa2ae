package dev.akkad.server.config;

import dev.akkad.base.input.SrvRecords;
import dev.akkad.member.runtime.settings.MemberIds;
import dev.akkad.server.flags.EtcdUrl;
import dev.akkad.server.flags.FlagValues;
import dev.akkad.server.flags.StartupException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the initial cluster in DNS or at a discovery service, by etcd's rules. */
record ClusterDiscovery(FlagValues values, DiscoveryService service, String name, List<EtcdUrl> own) {
    /** @throws StartupException when the flags contradict each other */
    boolean isAskedFor() {
        long ways = Stream.of("discovery-srv", "discovery-endpoints")
                .filter(this::isGiven)
                .count();
        if (ways + (isGiven("initial-cluster") ? 1 : 0) > 1) {
            throw StartupException.settings("multiple discovery or bootstrap flags are set. Choose one of "
                    + "\"initial-cluster\", \"discovery-endpoints\" or \"discovery-srv\"");
        }
        if (isGiven("discovery-endpoints") != isGiven("discovery-token") && !isGiven("initial-cluster")) {
            throw StartupException.settings("both --discovery-token and --discovery-endpoints must be set");
        }
        return ways > 0 || (isGiven("discovery") || isGiven("discovery-srv-name")) && !isGiven("initial-cluster");
    }

    private boolean isGiven(String flag) {
        return !values.given(flag).orElse("").isEmpty();
    }

    /**
     * Returns the members in the format of {@code --initial-cluster}. Empty for v2 discovery, which is unsupported: the
     * start then fails instead of founding a cluster of one.
     */
    String members() {
        if (isGiven("discovery-endpoints")) {
            if (!values.text("initial-cluster-state").equals("new")) {
                throw StartupException.settings(
                        "discovery URL should not be set when joining existing initial cluster");
            }
            long id = MemberIds.founder(EtcdUrl.texts(own), values.text("discovery-token"));
            return service.join(flag -> values.text("discovery-" + flag), id, self());
        }
        return isGiven("discovery-srv") ? inDns() : "";
    }

    /** This member in the format of {@code --initial-cluster}. */
    String self() {
        return own.stream().map(url -> name + "=" + url).collect(Collectors.joining(","));
    }

    /** The other members are numbered until they publish their names. */
    private String inDns() {
        String suffix = isGiven("discovery-srv-name") ? "-" + values.text("discovery-srv-name") : "";
        String records =
                "_etcd-server" + (own.get(0).isTls() ? "-ssl" : "") + suffix + "._tcp." + values.text("discovery-srv");
        List<String> members = new ArrayList<>();
        List<EtcdUrl> named = new ArrayList<>();
        boolean isNamed = false;
        int number = 0;
        for (String place : SrvRecords.of(records)) {
            EtcdUrl url = EtcdUrl.parse((own.get(0).isTls() ? "https://" : "http://") + place);
            number += name.equals(Integer.toString(number)) ? 1 : 0;
            boolean isOwn = own.stream().anyMatch(mine -> DefaultHost.isSame(url, mine));
            members.add((isOwn ? name : Integer.toString(number++)) + "=" + url);
            named.add(url);
            isNamed |= isOwn;
        }
        if (!isNamed) {
            throw StartupException.refused(
                    "cannot find local etcd member \"" + name + "\" in SRV records: " + records + " names " + named);
        }
        return String.join(",", members);
    }
}
