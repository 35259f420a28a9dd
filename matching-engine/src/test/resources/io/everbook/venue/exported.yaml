assets:
  USD: {id: 1, decimals: 2}
  BTC: {id: 2, decimals: 8, withdrawal-limit: 12.5}
  ACME: {id: 3, decimals: 0}
calendars:
  'New York':
    id: 1
    zone: America/New_York
    days: [mon, tue, fri, sun]
    hours: {'09:00': pre-open, '09:30': continuous, '16:00': closed}
    holidays: [2030-07-04, 2030-12-25]
fees:
  default: {maker: 0.02%, taker: 0.05%}
limits: {max-live-orders: 9000}
instruments:
  BTC/USD:
    id: 1
    tick: 0.5
    lot: 0.001
    min-price: 1
    max-price: 1000000
    min-quantity: 0.002
    max-quantity: 1000
    tick-table: {1000: 1, 10000: 5}
    price-decimals: 2
    quantity-decimals: 8
    fees: {maker: 0%, taker: 0.1%}
    min-notional: 10
    reference-price: 50000
    entry-band: 10%
    execution-band: 5%
    breaker-band: 7.5%
    breaker-buckets: 4
    breaker-bucket-length: 1m
    auction-length: 30s
    indicative-interval: 500ms
    allocation: pro-rata
    min-allocation: 0.01
    max-open-orders: 200
    max-triggered-stops: 50
    auction-prices: ticks
    auction-ties: turn
    order-limits: [minimums-on-market, fee-within-amount]
    max-iceberg-parts: 10
    max-parked-orders: none
    max-pegged-orders: 5
  ACME:
    id: 2
    base: ACME
    quote: USD
    tick: 0.01
    lot: 1
    price-decimals: 2
    quantity-decimals: 0
    calendar: 'New York'
  FUT-Z30:
    id: 3
    base: none
    quote: USD
    tick: 1
    lot: 1
    scale: {base: {decimals: 0, multiplier: 1, divisor: 1}, quote: {decimals: 2, multiplier: 1250, divisor: 1}}
    initial-state: pre-open
firms:
  1:
    sessions:
      1: {roles: [risk, market-ops, system]}
      9: {roles: [custody]}
    keys:
      gateways:
        key: 'ed25519:19bf44096984cdfe8541bac167dc3b96c85086aa30b6b6cb0c5c38ad703166e1'
        rights: [trader, gateway, journal]
  7:
    name: 'Acme Trading'
    quota: {connections: 4, messages: 5000, queries: 100}
    accounts:
      70: {fees: {maker: -0.01%, taker: 0.03%}}
      71:
        name: Hedge
        trade-group: 3
        fees: {maker: 0.02%, taker: 0.05%}
        instrument-fees: {ACME: {maker: -0.01%, taker: 0.03%}}
        max-live-orders: none
    sessions:
      70: {roles: [trader], account: 70, cancel-on-disconnect: 5s}
      72:
        roles: [trader, risk]
        window: 128
        account: 71
        self-trade-prevention: cancel-oldest
        cancel-on-disconnect: yes
        throttle: {orders: 100, per: 1s}
    keys:
      Desk:
        key: 'ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a'
        rights: [trader, drop-copy]
        sessions: [70]
        from: [10.20.0.0/16, '::1']
        expires: '2235-06-30T00:00:00Z'
channels:
  2: {session: 9}
