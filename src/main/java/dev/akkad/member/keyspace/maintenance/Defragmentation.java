package dev.akkad.member.keyspace.maintenance;

import akka.actor.typed.ActorRef;
import dev.akkad.member.runtime.protocol.KeyspaceCommand;
import java.util.List;

/** Work for {@link SpaceReclaimer}: when it ends, the requests in {@code asked} and {@code replyTo} are answered. */
public record Defragmentation(List<Long> asked, ActorRef<KeyspaceCommand> replyTo) {}
