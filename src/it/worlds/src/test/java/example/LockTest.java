package example;

import dev.akkad.embed.sim.Etcd;
import dev.akkad.embed.sim.EtcdWorlds;
import dev.akkad.embed.sim.World;
import dev.akkad.embed.sim.WorldProcess;
import java.time.Duration;
import java.util.Comparator;

/** Two clerks add to a balance under a lock. The first test fails: a clerk that stood still goes on without it. */
class LockTest {
    /** Something outside etcd. With a fence, it refuses a clerk once it has seen a later one. */
    private static final class Ledger {
        boolean hasFence;
        long newestTicket;
        int balance;
        int additions;
        int refusals;

        int read(long ticket) {
            newestTicket = Math.max(newestTicket, ticket);
            return balance;
        }

        void write(long ticket, int next) {
            if (!hasFence || ticket == newestTicket) {
                balance = next;
                additions++;
            } else {
                refusals++;
            }
        }
    }

    private final Ledger ledger = new Ledger();

    @EtcdWorlds(100)
    void theLeaseIsTrusted(World world) {
        clerks(world);
    }

    @EtcdWorlds(1000)
    void mended(World world) {
        ledger.hasFence = true;
        clerks(world);
        world.sometimes("the fence refuses a clerk");
        world.atEnd(me -> {
            if (ledger.refusals > 0) {
                world.sometimes("the fence refuses a clerk");
            }
        });
    }

    private void clerks(World world) {
        for (String name : new String[] {"clerk0", "clerk1"}) {
            world.mayPause(name).process(name, me -> {
                for (int n = 0; n < 5; n++) {
                    add(me, "lock/" + name + "/" + n);
                }
            });
        }
        world.always("no addition is lost", () -> ledger.balance == ledger.additions);
    }

    private void add(WorldProcess me, String key) {
        try (Etcd.Lease lease = me.etcd().lease(Duration.ofSeconds(2))) {
            long ticket = lease.put(key, "");
            while (!isFirst(me.etcd(), key)) {
                me.sleep(Duration.ofMillis(200));
                lease.keepAlive();
            }
            int balance = ledger.read(ticket);
            me.sleep(Duration.ofMillis(100));
            ledger.write(ticket, balance + 1);
        } catch (Etcd.UnknownOutcome | Etcd.Refused e) {
            // This turn is given up.
        }
    }

    private static boolean isFirst(Etcd etcd, String key) {
        return etcd.list("lock/").stream()
                .min(Comparator.comparingLong(Etcd.Entry::created))
                .filter(first -> first.key().equals(key))
                .isPresent();
    }
}
