package dev.akkad.machine;

import dev.akkad.base.Bytes;
import dev.akkad.machine.request.Request.AlarmType;
import dev.akkad.machine.request.Response.AlarmMember;
import java.util.List;

/**
 * etcd has no standby state, so a cut-over fences it with a CORRUPT alarm. The alarm's id is no member's: it holds a
 * mark, the end of the target's cluster id, and the end of the attempt's state id.
 */
public final class Fences {
    private static final int PART_BITS = 24;
    private static final long PART = (1L << PART_BITS) - 1;
    private static final long MARK = 0xa44aL;

    private Fences() {}

    public static AlarmMember of(long target, long attempt) {
        return new AlarmMember((MARK << PART_BITS | target & PART) << PART_BITS | attempt & PART, AlarmType.CORRUPT);
    }

    public static List<AlarmMember> among(List<AlarmMember> alarms) {
        return alarms.stream().filter(Fences::isFence).toList();
    }

    public static boolean isFor(AlarmMember fence, long target) {
        return fence.equals(of(target, fence.memberId()));
    }

    /** The last six hexadecimal digits of the cluster id of its target. */
    public static String target(AlarmMember fence) {
        return "%06x".formatted(fence.memberId() >>> PART_BITS & PART);
    }

    /** @param key in the bucket of alarms */
    public static boolean isStoredFence(Bytes key) {
        return isFence(Alarms.decode(key));
    }

    private static boolean isFence(AlarmMember alarm) {
        return alarm.type() == AlarmType.CORRUPT && alarm.memberId() >>> 2 * PART_BITS == MARK;
    }
}
