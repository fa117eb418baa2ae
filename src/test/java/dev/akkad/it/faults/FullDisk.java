package dev.akkad.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.protobuf.ByteString;
import dev.akkad.Eventually;
import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.CallFailedException;
import dev.akkad.it.cluster.ClusterMember;
import dev.akkad.it.cluster.EtcdClient;
import dev.akkad.it.cluster.TestCluster;
import dev.akkad.sim.check.Action;
import dev.akkad.sim.check.Result;
import dev.akkad.store.NativeLevelDb;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Helpers shared by the full-disk tests. */
public final class FullDisk {
    static final long MIB = 1024 * 1024;

    /** Slightly above the threshold at which a member refuses writes (160 MiB). */
    static final long NEARLY_FULL_BYTES = 190 * MIB;

    static final String VALUE = "v".repeat(100_000);
    static final String REFUSAL = "code=RESOURCE_EXHAUSTED, description=etcdserver: mvcc: database space exceeded";

    private static final int VOLUME_MEBIBYTES = 448;
    private static final int FILLING_AT_ONCE = 40;
    private static final int PUTS_MAX = 2_000;
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration LOOK = Duration.ofSeconds(2);

    private FullDisk() {}

    /** A volume of its own for a member's data. */
    static SmallVolume volume(TestCluster cluster, ClusterMember member) {
        return volume(cluster, member.dataDirectory());
    }

    public static SmallVolume volume(TestCluster cluster, Path directory) {
        return volume(directory, VOLUME_MEBIBYTES);
    }

    static SmallVolume volume(Path directory, int mebibytes) {
        try {
            return SmallVolume.mount(directory, mebibytes);
        } catch (IOException e) {
            return abort("this machine lets us mount nothing, some containers forbid it: " + e.getMessage());
        }
    }

    /** The member sees the volume from its next start on. */
    static ClusterMember under(ClusterMember member, SmallVolume volume, String driver) {
        NativeLevelDb.requireFor(driver);
        return member.tracedBy(volume.entering()).environment("AKKAD_JAVA_OPTS", "-Xmx256m -Dakkad.leveldb=" + driver);
    }

    /**
     * More than fits between {@link #NEARLY_FULL_BYTES} and the threshold at which nothing is written, in any encoding.
     */
    static void fill(String endpoint) {
        Random random = new Random(1);
        byte[] value = new byte[VALUE.length()];
        try (Bulk bulk = new Bulk(endpoint)) {
            for (int i = 0; i < 1_750; i++) {
                random.nextBytes(value);
                bulk.put("f%04d".formatted(i), ByteString.copyFrom(value));
                if (i % FILLING_AT_ONCE == 0) {
                    bulk.await();
                }
            }
            bulk.await();
        }
    }

    /** @param acknowledged to which the keys are added */
    static void putUntilRefused(EtcdClient client, List<String> acknowledged) {
        try {
            for (int i = 0; i < PUTS_MAX; i++) {
                String key = "k%04d".formatted(i);
                client.execute(Action.Write.put(key, VALUE), LIMIT);
                acknowledged.add(key);
            }
        } catch (CallFailedException e) {
            assertThat(e).hasMessageContaining(REFUSAL);
            return;
        }
        throw new AssertionError("%d puts of %d bytes were all taken".formatted(PUTS_MAX, VALUE.length()));
    }

    static void assertAllThere(EtcdClient client, List<String> keys) {
        Result.Found all = (Result.Found) client.execute(new Action.Read("a", "z", 0, false), LIMIT);
        assertThat(all.versions()).extracting(Result.Version::key).containsExactlyInAnyOrderElementsOf(keys);
    }

    /** Waiting for space must be idle: a polling thread would use a whole processor. */
    static void assertRests(ClusterMember member) {
        Eventually.holds("what was under way at first has ended", LIMIT, () -> {
            Duration before = processorTime(member);
            Eventually.pass(LOOK);
            return processorTime(member).minus(before).compareTo(LOOK.dividedBy(4)) < 0;
        });
        assertThat(member.isAlive()).isTrue();
    }

    private static Duration processorTime(ClusterMember member) {
        return ProcessHandle.of(member.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }

    /** The member raises its alarm again until it has noticed the free space. */
    static void disarm(TestCluster cluster, int index) {
        Eventually.holds("the alarm stays away", LIMIT, () -> {
            cluster.etcdctl(index).run("alarm", "disarm").ok();
            try {
                cluster.client(index).execute(Action.Write.put("probe", "x"), LIMIT);
                cluster.client(index).execute(Action.Write.delete("probe"), LIMIT);
                return true;
            } catch (CallFailedException e) {
                return false;
            }
        });
    }
}
