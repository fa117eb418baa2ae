/**
 * The long run, which treats akkad as a black box. A {@code Site} runs the installed package, {@code Traffic} checks
 * what clients see, {@code Incidents} happen, and an {@code Operator} follows {@code akkadctl status} and the manual.
 */
package dev.akkad.it.site;
