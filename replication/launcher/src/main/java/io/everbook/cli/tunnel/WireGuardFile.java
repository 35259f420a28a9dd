package io.everbook.cli.tunnel;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A machine's file for {@code wg-quick}. It holds no secret: the private key stays in a file of its own, so that it
 * need never leave the machine.
 */
final class WireGuardFile {
    private static final String HEAD = """
        # WireGuard configuration of %1$s. The private key is in /etc/wireguard/%2$s.key.
        # After a change, restart wg-quick@%2$s. A reload would remove the key from the interface.
        [Interface]
        Address = %3$s
        """;
    private static final String LISTENS = """
        ListenPort = %d
        PreUp = nft -f /etc/wireguard/%%i.nft
        """;
    private static final String KEY = "PostUp = wg set %i private-key /etc/wireguard/%i.key\n";

    private WireGuardFile() {
    }

    /**
     * Renders the file.
     *
     * @param host  whose it is.
     * @param hosts all in the tunnel; clients talk with sites alone.
     * @return the text.
     */
    static String render(final TunnelHost host, final List<TunnelHost> hosts) {
        return HEAD.formatted(host.name(), TunnelFiles.INTERFACE, host.network())
            + (host.isSite() ? LISTENS.formatted(host.port()) : "")
            + KEY
            + hosts.stream().filter(peer -> peer != host && (peer.isSite() || host.isSite()))
                .map(WireGuardFile::peer).collect(Collectors.joining());
    }

    private static String peer(final TunnelHost peer) {
        return "\n# " + peer.name() + "\n[Peer]\nPublicKey = " + peer.publicKey() + "\n"
            + (peer.isSite() ? "Endpoint = " + peer.endpoint() + "\n" : "")
            + "AllowedIPs = " + peer.network() + "\n";
    }
}
