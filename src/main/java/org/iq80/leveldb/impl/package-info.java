/**
 * Three classes of our own that take the place of the Java LevelDB driver's: akkad's jar comes first on the class path.
 * They offer what version 0.12 of the driver calls, and each says what it mends.
 */
@NullMarked
package org.iq80.leveldb.impl;

import org.jspecify.annotations.NullMarked;
