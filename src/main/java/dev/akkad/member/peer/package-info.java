/**
 * How members reach each other. {@code port} carries Raft's messages, which {@code codec} encodes, and {@code link}
 * decides when its connections open and close. {@code remote} runs the Akka Cluster, which carries only reports.
 */
@NullMarked
package dev.akkad.member.peer;

import org.jspecify.annotations.NullMarked;
