/**
 * Replacements for two classes of the Java LevelDB driver; akkad's jar must precede the driver's on the class path.
 *
 * <p>They provide what version 0.12 of the driver calls, and each names the fault that it fixes. {@code LevelDriver}
 * refuses to open a database if the driver's own classes were loaded.
 */
@NullMarked
package org.iq80.leveldb.impl;

import org.jspecify.annotations.NullMarked;
