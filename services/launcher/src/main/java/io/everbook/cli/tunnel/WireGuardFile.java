package io.everbook.cli.tunnel;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Renders a host's {@code wg-quick} file. The private key is kept in a separate file, so that it never has to leave the
 * host.
 */
final class WireGuardFile {
    private static final String HEAD = """
        # WireGuard configuration of %1$s. The private key is in /etc/wireguard/%2$s.key.
        # After a change, restart wg-quick@%2$s. A reload would remove the key from the interface.
        [Interface]
        Address = %3$s
        # Fits site.logMtu and site.clientMtu. The network must carry 60 bytes more, or 80 over IPv6.
        MTU = %4$s
        """;
    private static final String LISTENS = """
        ListenPort = %d
        PreUp = nft -f /etc/wireguard/%%i.nft
        """;
    private static final String KEY = "PostUp = wg set %i private-key /etc/wireguard/%i.key\n";

    private WireGuardFile() {
    }

    /** Renders the file of one host, given all hosts in the tunnel. Clients peer only with sites. */
    static String render(final TunnelHost host, final List<TunnelHost> hosts, final int mtu) {
        return HEAD.formatted(host.name(), TunnelFiles.INTERFACE, host.network(), mtu)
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
