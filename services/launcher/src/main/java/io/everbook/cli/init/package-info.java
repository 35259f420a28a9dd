/**
 * The {@code everbook init} command, which creates a site's configuration, secrets and directories.
 */
package io.everbook.cli.init;
