/**
 * The commands that run a site, a gateway, the console or readers.
 */
package io.everbook.cli.run;
