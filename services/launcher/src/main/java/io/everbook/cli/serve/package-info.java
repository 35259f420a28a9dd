/**
 * The {@code everbook serve} command, which runs a sandbox exchange with a gateway in one process.
 */
package io.everbook.cli.serve;
