/**
 * The verdict on a cluster's health, for the page and {@code akkadctl status}. Read {@code Verdicts} first.
 *
 * <p>It is a pure function of a {@code ClusterView}, computed only on request, and nothing in the cluster depends on
 * it. Every rule judges every member. A member that cannot be judged is a finding too.
 */
@NullMarked
package dev.akkad.member.health.verdict;

import org.jspecify.annotations.NullMarked;
