/** The fixtures that several packages share: clusters, clients, load, and the checks of what clients saw. */
@NullMarked
package dev.akkad.it.cluster;

import org.jspecify.annotations.NullMarked;
