/** Sets the options that all TCP sockets share, and sends HTTP requests. The subpackage serves HTTP. */
@NullMarked
package dev.akkad.base.net;

import org.jspecify.annotations.NullMarked;
