package dev.akkad;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * The groups of long tests, each tagged with its name and its {@link Tier}. {@code src/test/groups} has their subjects
 * and durations. Choose a test's group by its subject; when a group grows too long, split its subject.
 *
 * <p>A test without a group runs in the default tier, and so does one that is also marked {@link Tier.Check}.
 */
public final class Group {
    private Group() {}

    @Tag("disk")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Disk {}

    @Tag("power-cuts")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface PowerCuts {}

    @Tag("crashes")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Crashes {}

    @Tag("catch-up")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface CatchUp {}

    @Tag("membership")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Membership {}

    @Tag("autopilot")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Autopilot {}

    @Tag("pair")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Pair {}

    @Tag("pair-operations")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface PairOperations {}

    @Tag("network")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Network {}

    @Tag("limits")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Limits {}

    @Tag("requests")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Requests {}

    @Tag("heap")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Heap {}

    @Tag("lifecycle")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Lifecycle {}

    @Tag("monitoring")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Monitoring {}

    @Tag("backup")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Backup {}

    @Tag("s3")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface S3 {}

    @Tag("exhaustion")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Exhaustion {}

    @Tag("follow")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Follow {}

    @Tag("cut-over")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface CutOver {}

    @Tag("simulation")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Simulation {}

    @Tag("packages")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Packages {}

    @Tag("upgrade")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Upgrade {}

    @Tag("release")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Release {}

    @Tag("manual")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Manual {}

    @Tag("production")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Production {}

    @Tag("site")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Site {}

    @Tag("site-pair")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface SitePair {}

    @Tag("helm")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Helm {}

    @Tag("helm-recovery")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface HelmRecovery {}

    @Tag("helm-volumes")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface HelmVolumes {}

    @Tag("helm-updates")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface HelmUpdates {}

    @Tag("helm-tools")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface HelmTools {}

    @Tag("helm-beside")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface HelmBeside {}

    @Tag("browser")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Browser {}

    @Tag("embedding")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Embedding {}

    @Tag("worlds")
    @Tag("packaging")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Worlds {}

    @Tag("command-line")
    @Tag("judges")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface CommandLine {}

    @Tag("clients")
    @Tag("judges")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Clients {}

    @Tag("kubernetes")
    @Tag("judges")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Kubernetes {}

    @Tag("incidents")
    @Tag("judges")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Incidents {}

    @Tag("bench")
    @Tag("judges")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Bench {}

    @Tag("units")
    @Tag("faults")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Units {}

    @Tag("api")
    @Tag("judges")
    @Target({ElementType.TYPE, ElementType.METHOD})
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Api {}
}
