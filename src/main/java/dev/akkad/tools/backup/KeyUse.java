package dev.akkad.tools.backup;

import dev.akkad.machine.wire.pb.backuppb.Header;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The objects that one set of recipients can read.
 *
 * @param recipients as in a header; 0 = they are not encrypted
 * @param newest when the last was stored
 * @param pinned how many of them a pin keeps
 */
public record KeyUse(long recipients, int objects, Name last, long lastRevision, Instant newest, int pinned) {
    /** From the headers of all objects, oldest set first. @param unreadable told of each header that cannot be read */
    public static List<KeyUse> of(Replay replay, Consumer<String> unreadable) throws IOException {
        Catalog catalog = replay.catalog();
        List<Name> names = catalog.all().stream()
                .filter(name -> name.kind().compareTo(Name.Kind.INDEX) <= 0)
                .toList();
        Set<Name> pins = catalog.all(Name.Kind.PINNED).stream()
                .flatMap(pin -> catalog.pinnedBy(pin).stream())
                .collect(Collectors.toSet());
        Map<Long, KeyUse> uses = new LinkedHashMap<>();
        Findings findings = new Findings();
        try (ReadAhead<Header> headers = ReadAhead.headers(replay.repository(), names)) {
            for (Name name : names) {
                findings.check(name, () -> {
                    Header header = headers.next();
                    uses.merge(
                            header.getRecipients(),
                            new KeyUse(
                                    header.getRecipients(),
                                    1,
                                    name,
                                    Math.max(name.revision(), header.getRevision()),
                                    Instant.ofEpochMilli(header.getTime()),
                                    pins.contains(name) ? 1 : 0),
                            KeyUse::plus);
                });
            }
        }
        findings.confirmed(replay.repository(), catalog).forEach(unreadable);
        findings.archived().forEach(unreadable);
        return List.copyOf(uses.values());
    }

    private KeyUse plus(KeyUse later) {
        return new KeyUse(
                recipients,
                objects + later.objects,
                later.last,
                later.lastRevision,
                Collections.max(List.of(newest, later.newest)),
                pinned + later.pinned);
    }

    /** Whether no key of the repository opens them. */
    public boolean isLockedIn(Repository repository) throws IOException {
        return recipients != 0 && repository.isLocked(last);
    }
}
