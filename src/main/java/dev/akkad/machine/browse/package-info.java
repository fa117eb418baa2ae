/**
 * Read-only views of keys and leases for the page. Start with {@link dev.akkad.machine.browse.KeyBrowser}. Any thread
 * may use them, beside the writer.
 */
@NullMarked
package dev.akkad.machine.browse;

import org.jspecify.annotations.NullMarked;
