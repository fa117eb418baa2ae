package dev.akkad.base;

/** The etcd release whose behaviour akkad implements; {@code bin/akkad} reports the same version. */
public final class EtcdVersion {
    public static final String MINOR = "3.7";
    public static final String RELEASE = MINOR + ".5";

    private EtcdVersion() {}

    /**
     * The body of {@code /version}.
     *
     * @param cluster empty while the cluster has no version
     */
    public static String json(String server, String cluster) {
        return "{\"etcdserver\":\"" + server + "\",\"etcdcluster\":\"" + (cluster.isEmpty() ? "not_decided" : cluster)
                + "\",\"storage\":\"" + (cluster.isEmpty() ? "unknown" : cluster) + "\"}";
    }
}
