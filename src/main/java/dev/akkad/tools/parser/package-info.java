/**
 * Command-line parsing in the style of etcd's tools.
 *
 * <p>Start with {@link dev.akkad.tools.parser.Command}: a program is a tree of commands with their flags. {@link
 * dev.akkad.tools.parser.Parser}, help, shell completion and the manual pages all work from that tree. A command
 * reports an error by throwing {@link dev.akkad.tools.parser.Failure}.
 *
 * <p>No library is used: flag syntax and error texts must match etcdctl's exactly, and scanning annotations would slow
 * akkadctl's start. After changing a help text, run {@code ManPagesTest} with {@code -Dakkad.docs.write=true}.
 */
@NullMarked
package dev.akkad.tools.parser;

import org.jspecify.annotations.NullMarked;
