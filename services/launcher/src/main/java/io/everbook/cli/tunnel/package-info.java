/**
 * The {@code everbook network} command, which generates WireGuard and nftables files.
 */
package io.everbook.cli.tunnel;
