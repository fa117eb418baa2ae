/** The age format, through the library Jagged. Nothing here knows what the files hold. */
@NullMarked
package dev.akkad.backup.age;

import org.jspecify.annotations.NullMarked;
