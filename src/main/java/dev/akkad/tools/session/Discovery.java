package dev.akkad.tools.session;

import dev.akkad.base.input.SrvRecords;
import dev.akkad.tools.client.Address;
import java.util.ArrayList;
import java.util.List;

/** Finds endpoints in a domain's SRV records, under the names that etcdctl queries. */
final class Discovery {
    private Discovery() {}

    /** @param service suffix of the service names; may be empty */
    static List<Address> endpoints(String domain, String service, boolean acceptsInsecure, boolean isSecure) {
        String suffix = service.isEmpty() ? "" : "-" + service;
        List<Address> found = new ArrayList<>();
        found.addAll(records("_etcd-client-ssl" + suffix + "._tcp." + domain, "https://"));
        if (acceptsInsecure && !isSecure || found.isEmpty() && acceptsInsecure) {
            found.addAll(records("_etcd-client" + suffix + "._tcp." + domain, "http://"));
        }
        if (found.isEmpty()) {
            throw new IllegalArgumentException("no SRV records of etcd for " + domain);
        }
        return found;
    }

    private static List<Address> records(String name, String scheme) {
        return SrvRecords.of(name).stream()
                .map(place -> Address.parse(scheme + place))
                .toList();
    }
}
