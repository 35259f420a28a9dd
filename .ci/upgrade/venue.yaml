assets:
  BTC: {id: 1, decimals: 8}
  USDT: {id: 2, decimals: 6}
fees:
  default: {maker: 0.02%, taker: 0.05%}
instruments:
  BTC/USDT:
    id: 1
    tick: 0.01
    lot: 0.001
    # After the upgrade: max-iceberg-parts: 100
    # After the upgrade: max-parked-orders: 200
  BTCUSDT-PERP:
    id: 2
    base: BTC
    quote: USDT
    tick: 0.1
    lot: 0.001
    max-price: 1_000_000
    reference-price: 50_000
    # After the upgrade: max-iceberg-parts: 100
    # After the upgrade: max-parked-orders: 200
    perpetual:
      max-position: 500
      quorum: 1
      max-age: 60s
      interval: 20s
      tiers: [{floor: 0, maintenance-rate: 0.5%, max-leverage: 50}]
      # After the upgrade: max-basis: 0.1%
      # After the upgrade: cap: 0.25%
      # After the upgrade: slippage: 0.5%
      # After the upgrade: penalty: 0.25%
      # After the upgrade: fund-limit: 100_000
firms:
  1:
    sessions: {10: {roles: custody}, 11: {roles: withdraw}, 12: {roles: prices}}
    keys:
      office: {key: office.pub, rights: [custody, withdraw, prices]}
      history: {key: history.pub, rights: [trader, journal]}
  7:
    accounts: [70, 71]
    sessions: [70, 71]
    keys: {trading: customer.pub}
channels:
  1: {session: 10}
gateway-key: .config/everbook/gateway/gateway.pub
