/** What is shipped: the packages, the image, upgrades, akkad-embed, the manual's commands and the page. */
@NullMarked
package dev.akkad.it.packaging;

import org.jspecify.annotations.NullMarked;
