/**
 * The output formats of etcd's tools ({@code --write-out}).
 *
 * <p>Start with {@link dev.akkad.tools.print.Printer}, which has one subclass per format. Scripts parse this output,
 * so it must match etcdctl 3.7 byte for byte; {@code ParityIT} compares the two.
 */
@NullMarked
package dev.akkad.tools.print;

import org.jspecify.annotations.NullMarked;
