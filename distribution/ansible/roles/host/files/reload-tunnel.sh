#!/usr/bin/env bash
# Applies the tunnel's files without interrupting the peers that stay. A reload by wg-quick would remove the private key,
# and add no routes.
set -euo pipefail
cd /etc/wireguard
nft -f everbook.nft
wg syncconf everbook <(echo "[Interface]"; echo "PrivateKey = $(<everbook.key)"; wg-quick strip everbook)
ip link set everbook mtu "$(sed -n 's/^MTU = //p' everbook.conf)"
sed -n 's/^AllowedIPs = \(.*\)/route replace \1 dev everbook/p' everbook.conf | ip -batch -
# The lookup of host names runs only in a tunnel that had one at its start.
sed -n 's/^# Endpoint of \(.*\): /\1 /p' everbook.conf | while read -r key endpoint; do
    timeout 5 wg set everbook peer "$key" endpoint "$endpoint" || true
done
