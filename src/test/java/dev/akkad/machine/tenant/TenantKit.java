package dev.akkad.machine.tenant;

import static dev.akkad.machine.auth.Amounts.UNLIMITED;

import dev.akkad.base.Bytes;
import dev.akkad.machine.MachineKit;
import dev.akkad.machine.auth.Amounts;
import dev.akkad.machine.mvcc.KeyRange;
import dev.akkad.machine.request.AuthRequest;
import dev.akkad.machine.request.Capacity;
import dev.akkad.machine.request.Request;
import java.util.List;
import java.util.Random;

/** Shorthands for the requests of tests with tenants. */
public final class TenantKit {
    public static final Amounts NO_LIMITS = new Amounts(UNLIMITED, UNLIMITED, UNLIMITED);
    public static final List<String> NAMES = List.of("a", "ab", "b");

    private TenantKit() {}

    /** Its prefix is its name between slashes. */
    public static AuthRequest.TenantAdd add(String name, Amounts limits) {
        return new AuthRequest.TenantAdd(name, Bytes.utf8("/" + name + "/"), limits, true, Capacity.ANY);
    }

    public static Amounts bytes(long limit) {
        return new Amounts(limit, UNLIMITED, UNLIMITED);
    }

    /** Draws a write to the keys of {@link #NAMES}, or to those between them. Some sizes are kept only roughly. */
    public static Request drawWrite(Random random, long lease) {
        return switch (random.nextInt(10)) {
            case 0 -> MachineKit.delete(MachineKit.key(drawKey(random)));
            case 1 -> MachineKit.delete(new KeyRange(Bytes.utf8(drawKey(random)), Bytes.utf8(drawKey(random))));
            case 2 -> new Request.Put(Bytes.utf8(drawKey(random)), Bytes.EMPTY, 0, false, true, true);
            case 3, 4 ->
                MachineKit.then(
                        MachineKit.put("/a/" + random.nextInt(6), drawValue(random), lease),
                        MachineKit.delete(MachineKit.key("/ab/" + random.nextInt(6))),
                        MachineKit.then(MachineKit.put("/b/" + random.nextInt(6), drawValue(random))));
            default -> MachineKit.put(drawKey(random), drawValue(random), random.nextBoolean() ? lease : 0);
        };
    }

    private static String drawKey(Random random) {
        return List.of("/a/", "/a/", "/ab/", "/b/", "/a", "/c/").get(random.nextInt(6)) + random.nextInt(6);
    }

    private static String drawValue(Random random) {
        return "v".repeat(random.nextInt(random.nextInt(8) == 0 ? 20_000 : 600));
    }
}
