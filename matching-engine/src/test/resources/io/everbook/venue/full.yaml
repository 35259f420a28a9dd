# Every setting, with a value other than its default.
assets:
  BTC: {decimals: 8, withdrawal-limit: 12.5}
  USD: {id: 1, decimals: 2}
  ACME: {decimals: 0}
calendars:
  New York:
    zone: America/New_York
    days: [sun-tue, Friday]
    hours:
      9:00: pre-open
      09:30: continuous
      16:00: closed
    holidays: [2030-12-25, 2030-07-04]
fees:
  default: {maker: 0.02%, taker: 5bps}
  vip: {maker: -0.01%, taker: 0.03%}
limits: {max-live-orders: 9000}
instruments:
  BTC/USD:
    tick: 0.5
    lot: 0.001
    price-decimals: 2
    min-price: 1
    max-price: 1_000_000
    min-quantity: 0.002
    max-quantity: 1000
    min-notional: 10
    tick-table: {1000: 1, 10000: 5}
    fees: {maker: 0, taker: 0.1%}
    reference-price: 50000
    entry-band: 10%
    execution-band: 5%
    breaker-band: 7.5%
    breaker-buckets: 4
    breaker-bucket-length: 1m
    auction-length: 30s
    indicative-interval: 500ms
    auction-prices: ticks
    auction-ties: turn
    allocation: pro-rata
    min-allocation: 0.01
    max-open-orders: 200
    max-triggered-stops: 50
    order-limits: [minimums-on-market, fee-within-amount]
    max-iceberg-parts: 10
    max-parked-orders: none
    max-pegged-orders: 5
  ACME: {quote: USD, tick: 0.01, lot: 1, quantity-decimals: 0, calendar: New York}
  FUT-Z30:
    base: none
    quote: USD
    tick: 1
    lot: 1
    initial-state: pre-open
    scale: {base: {decimals: 0}, quote: {decimals: 2, multiplier: 1250}}
firms:
  1:
    sessions:
      9: {roles: custody}
  7:
    name: Acme Trading
    fees: vip
    quota: {connections: 4, messages: 5000, queries: 100}
    accounts:
      70:
      71: {name: Hedge, trade-group: 3, fees: default, instrument-fees: {ACME: vip}, max-live-orders: none}
    sessions:
      70: {cancel-on-disconnect: 5s}
      72:
        roles: [trader, risk]
        window: 128
        account: Hedge
        cancel-on-disconnect: yes
        self-trade-prevention: cancel-oldest
        throttle: {orders: 100, per: 1s}
    keys:
      Desk:
        key: ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a
        rights: [trader, drop-copy]
        sessions: [70]
        from: [10.20.0.0/16, "::1"]
        expires: 2235-06-30
gateway-key: |
  -----BEGIN PUBLIC KEY-----
  MCowBQYDK2VwAyEAGb9ECWmEzf6FQbrBZ9w7lshQhqowtrbLDFw4rXAxZuE=
  -----END PUBLIC KEY-----
channels:
  2: {session: 9}
