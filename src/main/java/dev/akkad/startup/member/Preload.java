package dev.akkad.startup.member;

import dev.akkad.api.call.MethodTable;
import dev.akkad.machine.request.Request;
import dev.akkad.member.system.FreshThread;
import dev.akkad.member.system.SystemConfig;
import dev.akkad.wire.EntryCodec;
import java.util.List;

/** Initializes the slow classes that depend on no flag, while the main thread reads the flags and opens the data. */
public final class Preload {
    private Preload() {}

    public static void start() {
        new FreshThread("akkad-preload").execute(() -> {
            SystemConfig.load();
            MethodTable.load();
            // The first entry of a member, which readiness waits for, is checked with protobuf's reflection.
            var unused = EntryCodec.decode(EntryCodec.encode(1, new Request.PublishMember(1, "name", List.of("url"))));
        });
    }
}
