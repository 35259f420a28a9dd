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

    /**
     * wg-quick waits for every name in an Endpoint line, and one lost peer would keep the tunnel down. This loop looks
     * each name up separately while the interface exists, whenever its peer has had no recent handshake. The line must
     * not contain the character that starts a comment.
     */
    private static final String LOOKUP = """
        # Looks up the peers' names in the background, so that the tunnel starts without them and follows their changes.
        PostUp = while peers=$(wg show %i latest-handshakes); do while read -r key time; do \
        name=$(sed -n "s|^. Endpoint of $key: ||p" /etc/wireguard/%i.conf); \
        [[ -z $name ]] || (($(date +%s) - time < 135)) || \
        WG_ENDPOINT_RESOLUTION_RETRIES=0 timeout 30 wg set %i peer "$key" endpoint "$name" & \
        done <<<"$peers"; sleep 5; done </dev/null &>/dev/null &
        """;

    private WireGuardFile() {
    }

    /** Renders the file of one host, given all hosts in the tunnel. Clients peer only with sites. */
    static String render(final TunnelHost host, final List<TunnelHost> hosts, final int mtu) {
        final List<TunnelHost> peers =
            hosts.stream().filter(peer -> peer != host && (peer.isSite() || host.isSite())).toList();
        return HEAD.formatted(host.name(), TunnelFiles.INTERFACE, host.network(), mtu)
            + (host.isSite() ? LISTENS.formatted(host.port()) : "")
            + KEY
            + (peers.stream().anyMatch(TunnelHost::hasName) ? LOOKUP : "")
            + peers.stream().map(WireGuardFile::peer).collect(Collectors.joining());
    }

    private static String peer(final TunnelHost peer) {
        final String endpoint = peer.hasName() ? "# Endpoint of " + peer.publicKey() + ": " : "Endpoint = ";
        return "\n# " + peer.name() + "\n[Peer]\nPublicKey = " + peer.publicKey() + "\n"
            + (peer.isSite() ? endpoint + peer.endpoint() + "\n" : "")
            + "AllowedIPs = " + peer.network() + "\n";
    }
}
