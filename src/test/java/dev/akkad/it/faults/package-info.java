/** Clusters under faults and at their limits: kills, partitions, full disks, changes of membership, large loads. */
@NullMarked
package dev.akkad.it.faults;

import org.jspecify.annotations.NullMarked;
