# A venue with one trading pair and one customer. docs/operate/venue.md describes every setting.
assets:
  BTC: {decimals: 8}
  USDT: {decimals: 6}
instruments:
  BTC/USDT: {tick: 0.01, lot: 0.0001}
firms:
  7:
    accounts: [70, 71]
    sessions: [70, 71]
    keys:
      trading: customer.pub
gateway-key: gateway.pub
