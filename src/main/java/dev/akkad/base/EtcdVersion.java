package dev.akkad.base;

/** The etcd release whose behaviour akkad implements; {@code bin/akkad} reports the same version. */
public final class EtcdVersion {
    public static final String MINOR = "3.7";
    public static final String RELEASE = MINOR + ".4";

    private EtcdVersion() {}
}
