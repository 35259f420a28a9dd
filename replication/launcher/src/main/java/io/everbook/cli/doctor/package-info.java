/**
 * The checks of {@code everbook doctor}: what is wrong with a site's machine and its ways, and what mends it.
 */
package io.everbook.cli.doctor;
