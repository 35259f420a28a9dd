#!/bin/sh
# Signs an order and sends it to a gateway's JSON API. Needs curl and OpenSSL 3. See docs/integrate/json.md.
set -eu
[ $# -eq 4 ] || { echo "usage: order.sh URL API_KEY PRIVATE_KEY.pem PARAMETERS" >&2; exit 2; }
now=$(date +%s%3N)
# BSD's date has no milliseconds.
case $now in *N) now=$(date +%s)000 ;; esac
order="$4&recvWindow=30000&timestamp=$now"
signed=$(mktemp)
trap 'rm -f "$signed" "$signed.sig"' EXIT
printf %s "$order" >"$signed"
openssl pkeyutl -sign -rawin -inkey "$3" -in "$signed" -out "$signed.sig"
curl -sS --fail-with-body --max-time 60 -w '\n' -H "X-MBX-APIKEY: $2" -d "$order" \
    --data-urlencode "signature=$(openssl base64 -A -in "$signed.sig")" "$1/api/v3/order"
