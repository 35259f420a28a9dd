# The market of WebExchange. Each customer has an account and a session with the same id.
assets:
  BTC: {id: 101, decimals: 8}
  USDT: {id: 102, decimals: 6}
instruments:
  BTC/USDT: {id: 100, tick: 0.05, lot: 0.001, quantity-decimals: 3, fees: {maker: 0.02%, taker: 0.05%}}
firms:
  70: {accounts: [70, 71], sessions: [70, 71]}
