/** Options that all TCP sockets of members and tools share. The subpackage serves HTTP. */
@NullMarked
package dev.akkad.base.net;

import org.jspecify.annotations.NullMarked;
