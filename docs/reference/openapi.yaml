openapi: 3.1.0
info:
  title: Everbook JSON API
  version: '3'
  description: |
    The HTTP API of an Everbook gateway, which follows Binance's spot API. The manual's page integrate/json.md describes
    signatures, retries, error codes and streams.

    Parameters go in the query string or in a form-encoded body. One that is not listed, or that does not apply to the
    order type, is rejected, unless the operation has `x-ignores-parameters`.

    While a very large order or auction is being matched, a cancel may have to wait for its end. The response then waits
    too: an order that is reported as CANCELED cannot trade, and one that has filled meanwhile gives -2011.

    `x-weight` is the request weight. If it grows with the number of symbols, `x-weight-max` is its maximum.
    `x-websocket-method` names the same operation at /ws-api/v3, or for a route under /fapi at /ws-fapi/v1.
servers:
  - url: http://127.0.0.1:9881
    description: The sandbox that `everbook serve` starts
security: []
tags:
  - {name: Market data, description: Public requests.}
  - {name: Trading, description: Signed requests that need a trading key.}
  - {name: Account, description: 'Signed queries, which a read-only key may also send.'}
  - {name: Futures, description: 'Perpetuals, as in the USD-M API. See integrate/json-futures.md.'}
  - {name: Status, description: These fail with status 503 while the gateway is not ready.}
  - {name: Other markets, description: 'Client libraries ask for these lists, which are empty.'}
paths:
  /api/v3/ping:
    get:
      operationId: ping
      summary: Test the connection
      tags: [Market data]
      x-websocket-method: ping
      x-weight: 1
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/time:
    get:
      operationId: time
      summary: Get the gateway's time
      tags: [Market data]
      x-websocket-method: time
      x-weight: 1
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServerTime'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/exchangeInfo:
    get:
      operationId: exchangeInfo
      summary: List symbols, filters and rate limits
      tags: [Market data]
      x-websocket-method: exchangeInfo
      x-weight: 20
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
        - $ref: '#/components/parameters/permissions'
        - $ref: '#/components/parameters/showPermissionSets'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExchangeInfo'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/executionRules:
    get:
      operationId: executionRules
      summary: List execution bands
      tags: [Market data]
      x-websocket-method: executionRules
      x-weight: 2
      x-weight-max: 40
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ExecutionRules'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/referencePrice:
    get:
      operationId: referencePrice
      summary: Get the centre of the price bands
      tags: [Market data]
      x-websocket-method: referencePrice
      x-weight: 2
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReferencePrice'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/referencePrice/calculation:
    get:
      operationId: referencePriceCalculation
      summary: Get the kind of reference price
      tags: [Market data]
      x-websocket-method: referencePrice.calculation
      x-weight: 2
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/symbolStatus'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReferenceCalculation'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/depth:
    get:
      operationId: depth
      summary: Get the order book
      tags: [Market data]
      x-websocket-method: depth
      x-weight: 25
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/symbolStatus'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Depth'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/trades:
    get:
      operationId: tradesRecent
      summary: List the latest trades
      tags: [Market data]
      x-websocket-method: trades.recent
      x-weight: 25
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Trade'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/historicalTrades:
    get:
      operationId: tradesHistorical
      summary: List trades by id
      tags: [Market data]
      x-websocket-method: trades.historical
      x-weight: 25
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/fromId'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Trade'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/aggTrades:
    get:
      operationId: tradesAggregate
      summary: List trades by id or time
      tags: [Market data]
      x-websocket-method: trades.aggregate
      x-weight: 4
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/fromId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/AggregateTrade'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/klines:
    get:
      operationId: klines
      summary: List candles
      tags: [Market data]
      x-websocket-method: klines
      x-weight: 4
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/interval'
        - $ref: '#/components/parameters/timeZone'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Candle'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/uiKlines:
    get:
      operationId: uiKlines
      summary: List candles, exactly as klines does
      tags: [Market data]
      x-websocket-method: uiKlines
      x-weight: 4
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/interval'
        - $ref: '#/components/parameters/timeZone'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Candle'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/avgPrice:
    get:
      operationId: avgPrice
      summary: Get the average price of 5 minutes
      tags: [Market data]
      x-websocket-method: avgPrice
      x-weight: 2
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AveragePrice'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/ticker/bookTicker:
    get:
      operationId: tickerBook
      summary: Get the best bid and offer
      tags: [Market data]
      x-websocket-method: ticker.book
      x-weight: 2
      x-weight-max: 4
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema:
                oneOf:
                  - {$ref: '#/components/schemas/BookTicker'}
                  - {type: array, items: {$ref: '#/components/schemas/BookTicker'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/ticker/price:
    get:
      operationId: tickerPrice
      summary: Get the last price
      tags: [Market data]
      x-websocket-method: ticker.price
      x-weight: 2
      x-weight-max: 4
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema:
                oneOf:
                  - {$ref: '#/components/schemas/Price'}
                  - {type: array, items: {$ref: '#/components/schemas/Price'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/ticker/24hr:
    get:
      operationId: ticker24hr
      summary: Get the statistics of 24 hours
      tags: [Market data]
      x-websocket-method: ticker.24hr
      x-weight: 2
      x-weight-max: 40
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
        - $ref: '#/components/parameters/tickerType'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema:
                oneOf:
                  - {$ref: '#/components/schemas/Ticker'}
                  - {type: array, items: {$ref: '#/components/schemas/Ticker'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/ticker:
    get:
      operationId: ticker
      summary: Get the statistics of a rolling window, for symbol or symbols
      tags: [Market data]
      x-websocket-method: ticker
      x-weight: 4
      x-weight-max: 200
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
        - $ref: '#/components/parameters/tickerType'
        - $ref: '#/components/parameters/windowSize'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema:
                oneOf:
                  - {$ref: '#/components/schemas/Ticker'}
                  - {type: array, items: {$ref: '#/components/schemas/Ticker'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/ticker/tradingDay:
    get:
      operationId: tickerTradingDay
      summary: Get today's statistics, for symbol or symbols
      tags: [Market data]
      x-websocket-method: ticker.tradingDay
      x-weight: 4
      x-weight-max: 200
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
        - $ref: '#/components/parameters/tickerType'
        - $ref: '#/components/parameters/timeZone'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema:
                oneOf:
                  - {$ref: '#/components/schemas/Ticker'}
                  - {type: array, items: {$ref: '#/components/schemas/Ticker'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/order:
    post:
      operationId: orderPlace
      summary: Place an order
      tags: [Trading]
      x-websocket-method: order.place
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/side'
        - $ref: '#/components/parameters/type'
        - $ref: '#/components/parameters/quantity'
        - $ref: '#/components/parameters/quoteOrderQty'
        - $ref: '#/components/parameters/price'
        - $ref: '#/components/parameters/timeInForce'
        - $ref: '#/components/parameters/stopPrice'
        - $ref: '#/components/parameters/trailingDelta'
        - $ref: '#/components/parameters/icebergQty'
        - $ref: '#/components/parameters/pegPriceType'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/reduceOnly'
        - $ref: '#/components/parameters/strategyId'
        - $ref: '#/components/parameters/strategyType'
        - $ref: '#/components/parameters/newClientOrderId'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderReport'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: orderCancel
      summary: Cancel an order by either id
      tags: [Trading]
      x-websocket-method: order.cancel
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/origClientOrderId'
        - $ref: '#/components/parameters/newClientOrderId'
        - $ref: '#/components/parameters/cancelRestrictions'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderReport'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: orderStatus
      summary: Get an order by either id
      tags: [Account]
      x-websocket-method: order.status
      x-weight: 4
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/origClientOrderId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Order'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/order/test:
    post:
      operationId: orderTest
      summary: Check an order's syntax and its price and lot filters
      tags: [Trading]
      x-websocket-method: order.test
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/side'
        - $ref: '#/components/parameters/type'
        - $ref: '#/components/parameters/quantity'
        - $ref: '#/components/parameters/quoteOrderQty'
        - $ref: '#/components/parameters/price'
        - $ref: '#/components/parameters/timeInForce'
        - $ref: '#/components/parameters/stopPrice'
        - $ref: '#/components/parameters/trailingDelta'
        - $ref: '#/components/parameters/icebergQty'
        - $ref: '#/components/parameters/pegPriceType'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/reduceOnly'
        - $ref: '#/components/parameters/strategyId'
        - $ref: '#/components/parameters/strategyType'
        - $ref: '#/components/parameters/newClientOrderId'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/computeCommissionRates'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TestResult'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/order/cancelReplace:
    post:
      operationId: orderCancelReplace
      summary: Cancel an order and place another
      tags: [Trading]
      x-websocket-method: order.cancelReplace
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/side'
        - $ref: '#/components/parameters/type'
        - $ref: '#/components/parameters/quantity'
        - $ref: '#/components/parameters/quoteOrderQty'
        - $ref: '#/components/parameters/price'
        - $ref: '#/components/parameters/timeInForce'
        - $ref: '#/components/parameters/stopPrice'
        - $ref: '#/components/parameters/trailingDelta'
        - $ref: '#/components/parameters/icebergQty'
        - $ref: '#/components/parameters/pegPriceType'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/reduceOnly'
        - $ref: '#/components/parameters/strategyId'
        - $ref: '#/components/parameters/strategyType'
        - $ref: '#/components/parameters/newClientOrderId'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/cancelReplaceMode'
        - $ref: '#/components/parameters/cancelOrderId'
        - $ref: '#/components/parameters/cancelOrigClientOrderId'
        - $ref: '#/components/parameters/cancelNewClientOrderId'
        - $ref: '#/components/parameters/cancelRestrictions'
        - $ref: '#/components/parameters/orderRateLimitExceededMode'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Replaced'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/order/amend/keepPriority:
    put:
      operationId: orderAmendKeepPriority
      summary: Reduce an order's quantity
      tags: [Trading]
      x-websocket-method: order.amend.keepPriority
      x-weight: 4
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/origClientOrderId'
        - $ref: '#/components/parameters/newQty'
        - $ref: '#/components/parameters/newClientOrderId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Amended'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/mmp:
    get:
      operationId: mmpStatus
      summary: Query the market-maker protection
      tags: [Trading]
      x-websocket-method: mmp.status
      x-weight: 4
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Protection'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/mmpSet:
    post:
      operationId: mmpSet
      summary: Set the market-maker protection
      tags: [Trading]
      x-websocket-method: mmp.set
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/qtyLimit'
        - $ref: '#/components/parameters/windowTimeInMilliseconds'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Protection'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/mmpReset:
    post:
      operationId: mmpReset
      summary: Reset the market-maker protection
      tags: [Trading]
      x-websocket-method: mmp.reset
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Protection'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/countdownCancelAll:
    post:
      operationId: countdownCancelAll
      summary: Cancel the session's orders in a book unless this request is repeated in time
      tags: [Trading]
      x-websocket-method: countdownCancelAll
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/countdownTime'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Countdown'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/openOrders:
    delete:
      operationId: openOrdersCancelAll
      summary: Cancel the session's orders in a symbol
      tags: [Trading]
      x-websocket-method: openOrders.cancelAll
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/OrderReport'}}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: openOrdersStatus
      summary: List open orders
      tags: [Account]
      x-websocket-method: openOrders.status
      x-weight: 6
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Order'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/order/oco:
    post:
      operationId: orderListPlace
      summary: Place a one-cancels-the-other pair in the older form
      tags: [Trading]
      x-websocket-method: orderList.place
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/listClientOrderId'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/side'
        - $ref: '#/components/parameters/quantityRequired'
        - $ref: '#/components/parameters/priceRequired'
        - $ref: '#/components/parameters/stopPriceRequired'
        - $ref: '#/components/parameters/stopLimitPrice'
        - $ref: '#/components/parameters/stopLimitTimeInForce'
        - $ref: '#/components/parameters/limitClientOrderId'
        - $ref: '#/components/parameters/stopClientOrderId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderList'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/orderList/oco:
    post:
      operationId: orderListPlaceOco
      summary: Place a one-cancels-the-other pair
      tags: [Trading]
      x-websocket-method: orderList.place.oco
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/listClientOrderId'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/side'
        - $ref: '#/components/parameters/quantityRequired'
        - $ref: '#/components/parameters/aboveType'
        - $ref: '#/components/parameters/abovePrice'
        - $ref: '#/components/parameters/aboveStopPrice'
        - $ref: '#/components/parameters/aboveTimeInForce'
        - $ref: '#/components/parameters/aboveClientOrderId'
        - $ref: '#/components/parameters/belowType'
        - $ref: '#/components/parameters/belowPrice'
        - $ref: '#/components/parameters/belowStopPrice'
        - $ref: '#/components/parameters/belowTimeInForce'
        - $ref: '#/components/parameters/belowClientOrderId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderList'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/orderList/oto:
    post:
      operationId: orderListPlaceOto
      summary: Place an order that triggers another
      tags: [Trading]
      x-websocket-method: orderList.place.oto
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/listClientOrderId'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/workingSide'
        - $ref: '#/components/parameters/workingQuantity'
        - $ref: '#/components/parameters/workingType'
        - $ref: '#/components/parameters/workingPrice'
        - $ref: '#/components/parameters/workingTimeInForce'
        - $ref: '#/components/parameters/workingClientOrderId'
        - $ref: '#/components/parameters/pendingSide'
        - $ref: '#/components/parameters/pendingQuantity'
        - $ref: '#/components/parameters/pendingType'
        - $ref: '#/components/parameters/pendingPrice'
        - $ref: '#/components/parameters/pendingStopPrice'
        - $ref: '#/components/parameters/pendingTimeInForce'
        - $ref: '#/components/parameters/pendingClientOrderId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderList'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/orderList/otoco:
    post:
      operationId: orderListPlaceOtoco
      summary: Place an order that triggers a pair
      tags: [Trading]
      x-websocket-method: orderList.place.otoco
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/listClientOrderId'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/workingSide'
        - $ref: '#/components/parameters/workingQuantity'
        - $ref: '#/components/parameters/workingType'
        - $ref: '#/components/parameters/workingPrice'
        - $ref: '#/components/parameters/workingTimeInForce'
        - $ref: '#/components/parameters/workingClientOrderId'
        - $ref: '#/components/parameters/pendingSide'
        - $ref: '#/components/parameters/pendingQuantity'
        - $ref: '#/components/parameters/pendingAboveType'
        - $ref: '#/components/parameters/pendingAbovePrice'
        - $ref: '#/components/parameters/pendingAboveStopPrice'
        - $ref: '#/components/parameters/pendingAboveTimeInForce'
        - $ref: '#/components/parameters/pendingAboveClientOrderId'
        - $ref: '#/components/parameters/pendingBelowType'
        - $ref: '#/components/parameters/pendingBelowPrice'
        - $ref: '#/components/parameters/pendingBelowStopPrice'
        - $ref: '#/components/parameters/pendingBelowTimeInForce'
        - $ref: '#/components/parameters/pendingBelowClientOrderId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderList'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/orderList/opo:
    post:
      operationId: orderListPlaceOpo
      summary: Place a buy order, and an order that sells what it receives
      tags: [Trading]
      x-websocket-method: orderList.place.opo
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/listClientOrderId'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/workingSide'
        - $ref: '#/components/parameters/workingQuantity'
        - $ref: '#/components/parameters/workingType'
        - $ref: '#/components/parameters/workingPrice'
        - $ref: '#/components/parameters/workingTimeInForce'
        - $ref: '#/components/parameters/workingClientOrderId'
        - $ref: '#/components/parameters/pendingSide'
        - $ref: '#/components/parameters/pendingType'
        - $ref: '#/components/parameters/pendingPrice'
        - $ref: '#/components/parameters/pendingStopPrice'
        - $ref: '#/components/parameters/pendingTimeInForce'
        - $ref: '#/components/parameters/pendingClientOrderId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderList'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/orderList/opoco:
    post:
      operationId: orderListPlaceOpoco
      summary: Place a buy order, and a pair that sells what it receives
      tags: [Trading]
      x-websocket-method: orderList.place.opoco
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/listClientOrderId'
        - $ref: '#/components/parameters/newOrderRespType'
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - $ref: '#/components/parameters/workingSide'
        - $ref: '#/components/parameters/workingQuantity'
        - $ref: '#/components/parameters/workingType'
        - $ref: '#/components/parameters/workingPrice'
        - $ref: '#/components/parameters/workingTimeInForce'
        - $ref: '#/components/parameters/workingClientOrderId'
        - $ref: '#/components/parameters/pendingSide'
        - $ref: '#/components/parameters/pendingAboveType'
        - $ref: '#/components/parameters/pendingAbovePrice'
        - $ref: '#/components/parameters/pendingAboveStopPrice'
        - $ref: '#/components/parameters/pendingAboveTimeInForce'
        - $ref: '#/components/parameters/pendingAboveClientOrderId'
        - $ref: '#/components/parameters/pendingBelowType'
        - $ref: '#/components/parameters/pendingBelowPrice'
        - $ref: '#/components/parameters/pendingBelowStopPrice'
        - $ref: '#/components/parameters/pendingBelowTimeInForce'
        - $ref: '#/components/parameters/pendingBelowClientOrderId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderList'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/orderList:
    delete:
      operationId: orderListCancel
      summary: Cancel a list by either id
      tags: [Trading]
      x-websocket-method: orderList.cancel
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderListId'
        - $ref: '#/components/parameters/listClientOrderId'
        - $ref: '#/components/parameters/newClientOrderId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderList'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: orderListStatus
      summary: Get a list by either id
      tags: [Account]
      x-websocket-method: orderList.status
      x-weight: 4
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/orderListId'
        - $ref: '#/components/parameters/origClientOrderId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderList'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/allOrders:
    get:
      operationId: allOrders
      summary: List open and closed orders
      tags: [Account]
      x-websocket-method: allOrders
      x-weight: 20
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Order'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/openOrderList:
    get:
      operationId: openOrderListsStatus
      summary: List open order lists
      tags: [Account]
      x-websocket-method: openOrderLists.status
      x-weight: 6
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/OrderList'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/allOrderList:
    get:
      operationId: allOrderLists
      summary: List open and closed order lists
      tags: [Account]
      x-websocket-method: allOrderLists
      x-weight: 20
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/fromId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/OrderList'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/myTrades:
    get:
      operationId: myTrades
      summary: List the session's trades
      tags: [Account]
      x-websocket-method: myTrades
      x-weight: 20
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/fromId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/OwnTrade'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/order/amendments:
    get:
      operationId: orderAmendments
      summary: List an order's amends
      tags: [Account]
      x-websocket-method: order.amendments
      x-weight: 4
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderIdRequired'
        - $ref: '#/components/parameters/fromExecutionId'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Amendment'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/myPreventedMatches:
    get:
      operationId: myPreventedMatches
      summary: List prevented self-trades, by orderId or preventedMatchId
      tags: [Account]
      x-websocket-method: myPreventedMatches
      x-weight: 20
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/preventedMatchId'
        - $ref: '#/components/parameters/fromPreventedMatchId'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/PreventedMatch'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/userDataStream:
    post:
      operationId: listenKeyStart
      summary: Get a listen key
      tags: [Account]
      x-websocket-method: userDataStream.start
      x-weight: 2
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestampUnlessToken'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signatureUnlessToken'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ListenKey'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: listenKeyPing
      summary: Check a listen key
      tags: [Account]
      x-websocket-method: userDataStream.ping
      x-weight: 2
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/listenKey'
        - $ref: '#/components/parameters/timestampUnlessToken'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signatureUnlessToken'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: listenKeyStop
      summary: Close the listen key at this gateway
      tags: [Account]
      x-websocket-method: userDataStream.stop
      x-weight: 2
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/listenKey'
        - $ref: '#/components/parameters/timestampUnlessToken'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signatureUnlessToken'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/voidedReports:
    get:
      operationId: voidedReports
      summary: List the reports that promotions have voided
      tags: [Account]
      x-websocket-method: voidedReports
      x-weight: 20
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/VoidedReports'}}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/account:
    get:
      operationId: accountStatus
      summary: Get balances and default fee rates
      tags: [Account]
      x-websocket-method: account.status
      x-weight: 20
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/omitZeroBalances'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Account'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/account/commission:
    get:
      operationId: accountCommission
      summary: Get the fee rates in a symbol
      tags: [Account]
      x-websocket-method: account.commission
      x-weight: 20
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Commission'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/myFilters:
    get:
      operationId: myFilters
      summary: List the filters that apply in a symbol
      tags: [Account]
      x-websocket-method: myFilters
      x-weight: 40
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Filters'}
        default: {$ref: '#/components/responses/Error'}
  /api/v3/rateLimit/order:
    get:
      operationId: accountRateLimitsOrders
      summary: Get the session's order count at this gateway
      tags: [Account]
      x-websocket-method: account.rateLimits.orders
      x-weight: 40
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/RateLimit'}}
        default: {$ref: '#/components/responses/Error'}
  /sapi/v1/asset/tradeFee:
    get:
      operationId: tradeFee
      summary: List fee rates by symbol
      tags: [Account]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/TradeFee'}}
        default: {$ref: '#/components/responses/Error'}
  /sapi/v1/asset/assetDetail:
    get:
      operationId: assetDetail
      summary: List assets
      tags: [Account]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/asset'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: object, additionalProperties: {$ref: '#/components/schemas/Asset'}}
        default: {$ref: '#/components/responses/Error'}
  /sapi/v1/capital/config/getall:
    get:
      operationId: coins
      summary: List balances in the form of the wallet API
      tags: [Account]
      x-weight: 10
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Coin'}}
        default: {$ref: '#/components/responses/Error'}
  /sapi/v1/account/apiRestrictions:
    get:
      operationId: apiRestrictions
      summary: Get the key's rights
      tags: [Account]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/KeyRights'}
        default: {$ref: '#/components/responses/Error'}
  /sapi/v1/system/status:
    get:
      operationId: systemStatus
      summary: Check that the exchange is available
      tags: [Status]
      x-weight: 1
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SystemStatus'}
        default: {$ref: '#/components/responses/Error'}
  /health:
    get:
      operationId: health
      summary: Check that a load balancer should use this gateway
      tags: [Status]
      x-weight: 0
      x-ignores-parameters: true
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Health'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/ping:
    get:
      operationId: futuresPing
      summary: Test the connection
      tags: [Futures]
      x-weight: 1
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/time:
    get:
      operationId: futuresTime
      summary: Get the gateway's time
      tags: [Futures]
      x-weight: 1
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServerTime'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/depth:
    get:
      operationId: futuresDepth
      summary: Get the order book
      tags: [Futures]
      x-websocket-method: depth
      x-weight: 25
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/symbolStatus'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Depth'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/trades:
    get:
      operationId: futuresTradesRecent
      summary: List the latest trades
      tags: [Futures]
      x-weight: 25
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Trade'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/historicalTrades:
    get:
      operationId: futuresTradesHistorical
      summary: List trades by id
      tags: [Futures]
      x-weight: 25
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/fromId'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Trade'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/aggTrades:
    get:
      operationId: futuresTradesAggregate
      summary: List trades by id or time
      tags: [Futures]
      x-weight: 4
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/fromId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/AggregateTrade'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/klines:
    get:
      operationId: futuresKlines
      summary: List candles
      tags: [Futures]
      x-weight: 4
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/interval'
        - $ref: '#/components/parameters/timeZone'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Candle'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/markPriceKlines:
    get:
      operationId: futuresMarkKlines
      summary: List candles of the mark price
      tags: [Futures]
      x-weight: 4
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/interval'
        - $ref: '#/components/parameters/timeZone'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Candle'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/ticker/24hr:
    get:
      operationId: futuresTicker24hr
      summary: Get the statistics of 24 hours
      tags: [Futures]
      x-weight: 2
      x-weight-max: 40
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
        - $ref: '#/components/parameters/tickerType'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema:
                oneOf:
                  - {$ref: '#/components/schemas/Ticker'}
                  - {type: array, items: {$ref: '#/components/schemas/Ticker'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/ticker/bookTicker:
    get:
      operationId: futuresTickerBook
      summary: Get the best bid and offer
      tags: [Futures]
      x-websocket-method: ticker.book
      x-weight: 2
      x-weight-max: 4
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema:
                oneOf:
                  - {$ref: '#/components/schemas/BookTicker'}
                  - {type: array, items: {$ref: '#/components/schemas/BookTicker'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/ticker/price:
    get:
      operationId: futuresTickerPrice
      summary: Get the last price
      tags: [Futures]
      x-websocket-method: ticker.price
      x-weight: 2
      x-weight-max: 4
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema:
                oneOf:
                  - {$ref: '#/components/schemas/Price'}
                  - {type: array, items: {$ref: '#/components/schemas/Price'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v2/ticker/price:
    get:
      operationId: futuresTickerPriceV2
      summary: Get the last price
      tags: [Futures]
      x-weight: 2
      x-weight-max: 4
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/symbols'
        - $ref: '#/components/parameters/symbolStatus'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema:
                oneOf:
                  - {$ref: '#/components/schemas/Price'}
                  - {type: array, items: {$ref: '#/components/schemas/Price'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/exchangeInfo:
    get:
      operationId: linearFutures
      summary: List perpetuals
      tags: [Futures]
      x-weight: 1
      x-ignores-parameters: true
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FuturesInfo'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/premiumIndex:
    get:
      operationId: futuresPremiumIndex
      summary: Get mark prices and current funding rates
      tags: [Futures]
      x-weight: 2
      parameters:
        - $ref: '#/components/parameters/symbol'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema:
                oneOf:
                  - {$ref: '#/components/schemas/PremiumIndex'}
                  - {type: array, items: {$ref: '#/components/schemas/PremiumIndex'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/fundingInfo:
    get:
      operationId: futuresFundingInfo
      summary: List funding intervals and caps
      tags: [Futures]
      x-weight: 2
      parameters:
        - $ref: '#/components/parameters/symbol'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/FundingInfo'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/fundingRate:
    get:
      operationId: futuresFundingRates
      summary: List past funding rates
      tags: [Futures]
      x-weight: 20
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/page'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/FundingRate'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/openInterest:
    get:
      operationId: futuresOpenInterest
      summary: Get the open interest
      tags: [Futures]
      x-weight: 1
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OpenInterest'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/leverageBracket:
    get:
      operationId: futuresBrackets
      summary: List margin tiers
      tags: [Futures]
      x-weight: 2
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Brackets'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/commissionRate:
    get:
      operationId: futuresCommission
      summary: Get fee rates
      tags: [Futures]
      x-weight: 20
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FuturesCommission'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/order:
    post:
      operationId: futuresOrderPlace
      summary: Place an order
      tags: [Futures]
      x-websocket-method: order.place
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/side'
        - $ref: '#/components/parameters/quantityRequired'
        - $ref: '#/components/parameters/price'
        - name: timeInForce
          in: query
          schema: {type: string, enum: [GTC, IOC, FOK, GTX]}
        - $ref: '#/components/parameters/reduceOnly'
        - name: workingType
          in: query
          schema: {type: string, enum: [CONTRACT_PRICE, MARK_PRICE]}
        - name: positionSide
          in: query
          schema: {type: string, enum: [BOTH]}
        - name: closePosition
          in: query
          description: Only a conditional order can close the position.
          schema: {type: boolean, const: false}
        - name: priceProtect
          in: query
          schema: {type: boolean, const: false}
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - name: newOrderRespType
          in: query
          schema: {type: string, enum: [RESULT, ACK]}
        - name: type
          in: query
          required: true
          schema: {type: string, enum: [LIMIT, MARKET]}
        - $ref: '#/components/parameters/newClientOrderId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FuturesOrder'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: futuresOrderAmend
      summary: Amend an order
      tags: [Futures]
      x-websocket-method: order.modify
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/origClientOrderId'
        - $ref: '#/components/parameters/side'
        - $ref: '#/components/parameters/priceRequired'
        - $ref: '#/components/parameters/quantityRequired'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FuturesOrder'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: futuresOrderCancel
      summary: Cancel an order
      tags: [Futures]
      x-websocket-method: order.cancel
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/origClientOrderId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FuturesOrder'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: futuresOrderStatus
      summary: Get an order
      tags: [Futures]
      x-websocket-method: order.status
      x-weight: 4
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/origClientOrderId'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FuturesOrder'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/batchOrders:
    post:
      operationId: futuresBatchPlace
      summary: Place several orders
      tags: [Futures]
      x-weight: 5
      security: [{apiKey: []}]
      parameters:
        - name: batchOrders
          in: query
          required: true
          description: A JSON array of 1 to 5 objects, each with the parameters of POST /fapi/v1/order.
          schema: {type: string}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchResults'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: futuresBatchAmend
      summary: Amend several orders
      tags: [Futures]
      x-weight: 5
      security: [{apiKey: []}]
      parameters:
        - name: batchOrders
          in: query
          required: true
          description: A JSON array of 1 to 5 objects, each with the parameters of PUT /fapi/v1/order.
          schema: {type: string}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchResults'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: futuresBatchCancel
      summary: Cancel several orders
      tags: [Futures]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - name: orderIdList
          in: query
          description: A JSON array of 1 to 10 order ids. The name may be in lower case.
          schema: {type: string}
        - name: origClientOrderIdList
          in: query
          description: A JSON array of 1 to 10 client order ids, instead. The name may be in lower case.
          schema: {type: string}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BatchResults'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/allOpenOrders:
    delete:
      operationId: futuresCancelAll
      summary: Cancel all orders except conditional ones
      tags: [Futures]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Done'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/openOrders:
    get:
      operationId: futuresOpenOrders
      summary: List open orders
      tags: [Futures]
      x-weight: 6
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/FuturesOrder'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/allOrders:
    get:
      operationId: futuresAllOrders
      summary: List orders
      tags: [Futures]
      x-weight: 20
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/FuturesOrder'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/algoOrder:
    post:
      operationId: futuresAlgoOrderPlace
      summary: Place a conditional order
      tags: [Futures]
      x-websocket-method: algoOrder.place
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/side'
        - $ref: '#/components/parameters/quantity'
        - $ref: '#/components/parameters/price'
        - name: timeInForce
          in: query
          description: GTE_GTC is a reduce-only GTC order that ends with its position.
          schema: {type: string, enum: [GTC, IOC, FOK, GTX, GTE_GTC]}
        - $ref: '#/components/parameters/reduceOnly'
        - name: workingType
          in: query
          schema: {type: string, enum: [CONTRACT_PRICE, MARK_PRICE]}
        - name: positionSide
          in: query
          schema: {type: string, enum: [BOTH]}
        - name: closePosition
          in: query
          description: >-
            Closes the whole position when the order triggers. It needs the type STOP_MARKET or TAKE_PROFIT_MARKET, and
            takes the place of quantity, which is otherwise required.
          schema: {type: boolean}
        - name: priceProtect
          in: query
          schema: {type: boolean, const: false}
        - $ref: '#/components/parameters/selfTradePreventionMode'
        - name: newOrderRespType
          in: query
          schema: {type: string, enum: [RESULT, ACK]}
        - name: algoType
          in: query
          required: true
          schema: {type: string, enum: [CONDITIONAL]}
        - name: type
          in: query
          required: true
          schema: {type: string, enum: [STOP, STOP_MARKET, TAKE_PROFIT, TAKE_PROFIT_MARKET, TRAILING_STOP_MARKET]}
        - name: triggerPrice
          in: query
          description: Required, except for a trailing stop.
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: clientAlgoId
          in: query
          schema: {$ref: '#/components/schemas/ClientId'}
        - name: callbackRate
          in: query
          description: The distance of a trailing stop, from 0.01 to 99.99 percent.
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: activatePrice
          in: query
          description: The price at which a trailing stop begins to trail. By default it begins at once.
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: activationPrice
          in: query
          description: Another name for activatePrice.
          schema: {$ref: '#/components/schemas/Decimal'}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AlgoOrder'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: futuresAlgoOrderCancel
      summary: Cancel a conditional order
      tags: [Futures]
      x-websocket-method: algoOrder.cancel
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - name: algoId
          in: query
          schema: {$ref: '#/components/schemas/Id'}
        - name: clientAlgoId
          in: query
          schema: {$ref: '#/components/schemas/ClientId'}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AlgoOrder'}
        default: {$ref: '#/components/responses/Error'}
    get:
      operationId: futuresAlgoOrderStatus
      summary: Get a conditional order
      tags: [Futures]
      x-weight: 4
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - name: algoId
          in: query
          schema: {$ref: '#/components/schemas/Id'}
        - name: clientAlgoId
          in: query
          schema: {$ref: '#/components/schemas/ClientId'}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AlgoOrder'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/algoOpenOrders:
    delete:
      operationId: futuresAlgoCancelAll
      summary: Cancel all conditional orders
      tags: [Futures]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Done'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/openAlgoOrders:
    get:
      operationId: futuresOpenAlgoOrders
      summary: List open conditional orders
      tags: [Futures]
      x-weight: 6
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - name: algoType
          in: query
          schema: {type: string, enum: [CONDITIONAL]}
        - name: algoId
          in: query
          schema: {$ref: '#/components/schemas/Id'}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/AlgoOrder'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/allAlgoOrders:
    get:
      operationId: futuresAllAlgoOrders
      summary: List conditional orders
      tags: [Futures]
      x-weight: 20
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - name: algoId
          in: query
          schema: {$ref: '#/components/schemas/Id'}
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/AlgoOrder'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v2/account:
    get:
      operationId: futuresAccountV2
      summary: Get wallets and all positions
      tags: [Futures]
      x-websocket-method: account.status
      x-weight: 5
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FuturesAccount'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v3/account:
    get:
      operationId: futuresAccountV3
      summary: Get wallets and the positions in use
      tags: [Futures]
      x-websocket-method: v2/account.status
      x-weight: 5
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FuturesAccount'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v2/balance:
    get:
      operationId: futuresBalanceV2
      summary: List wallets
      tags: [Futures]
      x-websocket-method: account.balance
      x-weight: 5
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Wallet'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v3/balance:
    get:
      operationId: futuresBalanceV3
      summary: List wallets
      tags: [Futures]
      x-websocket-method: v2/account.balance
      x-weight: 5
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Wallet'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v2/positionRisk:
    get:
      operationId: futuresPositionsV2
      summary: List all positions
      tags: [Futures]
      x-websocket-method: account.position
      x-weight: 5
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Position'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v3/positionRisk:
    get:
      operationId: futuresPositionsV3
      summary: List the positions in use
      tags: [Futures]
      x-websocket-method: v2/account.position
      x-weight: 5
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Position'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/accountConfig:
    get:
      operationId: futuresAccountConfig
      summary: Get the account's modes and rights
      tags: [Futures]
      x-weight: 5
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountConfig'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/symbolConfig:
    get:
      operationId: futuresSymbolConfig
      summary: List leverage and margin types
      tags: [Futures]
      x-weight: 5
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/SymbolConfig'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/adlQuantile:
    get:
      operationId: futuresAdlQuantile
      summary: List the places in the queue for auto-deleveraging
      tags: [Futures]
      x-weight: 5
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/AdlQuantile'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/positionSide/dual:
    get:
      operationId: futuresPositionMode
      summary: Get the position mode
      tags: [Futures]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PositionMode'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: futuresSetPositionMode
      summary: Confirm one-way mode
      tags: [Futures]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - name: dualSidePosition
          in: query
          schema: {type: boolean, const: false}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Done'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/multiAssetsMargin:
    get:
      operationId: futuresAssetMode
      summary: Get the asset mode
      tags: [Futures]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AssetMode'}
        default: {$ref: '#/components/responses/Error'}
    post:
      operationId: futuresSetAssetMode
      summary: Confirm single-asset mode
      tags: [Futures]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - name: multiAssetsMargin
          in: query
          schema: {type: boolean, const: false}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Done'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/mmp:
    get:
      operationId: futuresMmpStatus
      summary: Query the market-maker protection
      tags: [Futures]
      x-weight: 4
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Protection'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/mmpSet:
    post:
      operationId: futuresMmpSet
      summary: Set the market-maker protection
      tags: [Futures]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/qtyLimit'
        - $ref: '#/components/parameters/windowTimeInMilliseconds'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Protection'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/mmpReset:
    post:
      operationId: futuresMmpReset
      summary: Reset the market-maker protection
      tags: [Futures]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Protection'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/countdownCancelAll:
    post:
      operationId: futuresCountdownCancelAll
      summary: Cancel the session's orders in a book unless this request is repeated in time
      tags: [Futures]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/countdownTime'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Countdown'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/leverage:
    post:
      operationId: futuresSetLeverage
      summary: Set the leverage
      tags: [Futures]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - name: leverage
          in: query
          required: true
          schema: {type: integer}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Leverage'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/marginType:
    post:
      operationId: futuresSetMarginType
      summary: Set the margin type
      tags: [Futures]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - name: marginType
          in: query
          required: true
          schema: {type: string, enum: [ISOLATED, CROSSED]}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Done'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/positionMargin:
    post:
      operationId: futuresMoveMargin
      summary: Add (1) or remove (2) isolated margin
      tags: [Futures]
      x-weight: 1
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - name: type
          in: query
          required: true
          schema: {type: string, enum: ['1', '2']}
        - name: amount
          in: query
          required: true
          schema: {$ref: '#/components/schemas/Decimal'}
        - name: positionSide
          in: query
          schema: {type: string, enum: [BOTH]}
        - name: clientTranId
          in: query
          description: A session moves margin once for each id within 5 minutes.
          schema: {$ref: '#/components/schemas/ClientId'}
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MarginMoved'}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/userTrades:
    get:
      operationId: futuresUserTrades
      summary: List own trades
      tags: [Futures]
      x-weight: 20
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbolRequired'
        - $ref: '#/components/parameters/orderId'
        - $ref: '#/components/parameters/fromId'
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/FuturesTrade'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/income:
    get:
      operationId: futuresIncome
      summary: List changes of wallets
      tags: [Futures]
      x-weight: 30
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - name: incomeType
          in: query
          schema: {type: string, enum: [REALIZED_PNL, COMMISSION, FUNDING_FEE, INSURANCE_CLEAR]}
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/page'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Income'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/listenKey:
    post:
      operationId: futuresListenKeyStart
      summary: Get a listen key
      tags: [Futures]
      x-weight: 2
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestampUnlessToken'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signatureUnlessToken'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ListenKey'}
        default: {$ref: '#/components/responses/Error'}
    put:
      operationId: futuresListenKeyPing
      summary: Check a listen key
      tags: [Futures]
      x-weight: 2
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/listenKey'
        - $ref: '#/components/parameters/timestampUnlessToken'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signatureUnlessToken'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ListenKey'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      operationId: futuresListenKeyStop
      summary: Close the listen key at this gateway
      tags: [Futures]
      x-weight: 2
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/listenKey'
        - $ref: '#/components/parameters/timestampUnlessToken'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signatureUnlessToken'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: object}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/voidedReports:
    get:
      operationId: futuresVoidedReports
      summary: List the reports that promotions have voided
      tags: [Futures]
      x-weight: 20
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/VoidedReports'}}
        default: {$ref: '#/components/responses/Error'}
  /fapi/v1/forceOrders:
    get:
      operationId: futuresForceOrders
      summary: List liquidation and deleveraging orders
      tags: [Futures]
      x-weight: 20
      security: [{apiKey: []}]
      parameters:
        - $ref: '#/components/parameters/symbol'
        - name: autoCloseType
          in: query
          schema: {type: string, enum: [LIQUIDATION, ADL]}
        - $ref: '#/components/parameters/startTime'
        - $ref: '#/components/parameters/endTime'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/page'
        - $ref: '#/components/parameters/timestamp'
        - $ref: '#/components/parameters/recvWindow'
        - $ref: '#/components/parameters/signature'
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/FuturesOrder'}}
        default: {$ref: '#/components/responses/Error'}
  /dapi/v1/exchangeInfo:
    get:
      operationId: inverseFutures
      summary: List inverse futures
      tags: [Other markets]
      x-weight: 1
      x-ignores-parameters: true
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NoSymbols'}
        default: {$ref: '#/components/responses/Error'}
  /sapi/v1/equity/market/exchangeInfo:
    get:
      operationId: equities
      summary: List equities
      tags: [Other markets]
      x-weight: 1
      x-ignores-parameters: true
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {$ref: '#/components/schemas/NoSymbols'}
        default: {$ref: '#/components/responses/Error'}
  /sapi/v1/margin/allPairs:
    get:
      operationId: marginPairs
      summary: List cross margin pairs
      tags: [Other markets]
      x-weight: 1
      x-ignores-parameters: true
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, maxItems: 0}
        default: {$ref: '#/components/responses/Error'}
  /sapi/v1/margin/isolated/allPairs:
    get:
      operationId: isolatedPairs
      summary: List isolated margin pairs
      tags: [Other markets]
      x-weight: 1
      x-ignores-parameters: true
      responses:
        '200':
          description: Success
          content:
            application/json:
              schema: {type: array, maxItems: 0}
        default: {$ref: '#/components/responses/Error'}
components:
  securitySchemes:
    apiKey: {type: apiKey, in: header, name: X-MBX-APIKEY, description: 'SESSION.NAME, such as 2.api, or SESSION.NAME.TOKEN.'}
  responses:
    Error:
      description: Failure. After code -1007, the outcome is unknown.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
  parameters:
    aboveClientOrderId:
      name: aboveClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientId'}
    abovePrice:
      name: abovePrice
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    aboveStopPrice:
      name: aboveStopPrice
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    aboveTimeInForce:
      name: aboveTimeInForce
      in: query
      schema: {type: string, enum: [GTC]}
    aboveType:
      name: aboveType
      in: query
      required: true
      schema: {$ref: '#/components/schemas/OrderType'}
    asset:
      name: asset
      in: query
      schema: {type: string}
    belowClientOrderId:
      name: belowClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientId'}
    belowPrice:
      name: belowPrice
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    belowStopPrice:
      name: belowStopPrice
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    belowTimeInForce:
      name: belowTimeInForce
      in: query
      schema: {type: string, enum: [GTC]}
    belowType:
      name: belowType
      in: query
      required: true
      schema: {$ref: '#/components/schemas/OrderType'}
    cancelNewClientOrderId:
      name: cancelNewClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientId'}
    cancelOrderId:
      name: cancelOrderId
      in: query
      schema: {$ref: '#/components/schemas/Id'}
    cancelOrigClientOrderId:
      name: cancelOrigClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientId'}
    cancelReplaceMode:
      name: cancelReplaceMode
      in: query
      required: true
      schema: {type: string, enum: [STOP_ON_FAILURE, ALLOW_FAILURE]}
    cancelRestrictions:
      name: cancelRestrictions
      in: query
      schema: {type: string, enum: [ONLY_PARTIALLY_FILLED]}
    computeCommissionRates:
      name: computeCommissionRates
      in: query
      schema: {type: boolean}
    endTime:
      name: endTime
      in: query
      schema: {$ref: '#/components/schemas/Time'}
    fromExecutionId:
      name: fromExecutionId
      in: query
      schema: {$ref: '#/components/schemas/Id'}
    fromId:
      name: fromId
      in: query
      schema: {$ref: '#/components/schemas/Id'}
    fromPreventedMatchId:
      name: fromPreventedMatchId
      in: query
      schema: {$ref: '#/components/schemas/Id'}
    icebergQty:
      name: icebergQty
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    interval:
      name: interval
      in: query
      required: true
      schema: {type: string, enum: [1s, 1m, 3m, 5m, 15m, 30m, 1h, 2h, 4h, 6h, 8h, 12h, 1d, 3d, 1w, 1M]}
    limit:
      name: limit
      in: query
      description: The number of rows, by default 500 and at most 1,000. For depth, 100 and 5,000. For futures candles, at most 1,500.
      schema: {type: integer}
    limitClientOrderId:
      name: limitClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientId'}
    listClientOrderId:
      name: listClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientId'}
    newClientOrderId:
      name: newClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientId'}
    newOrderRespType:
      name: newOrderRespType
      in: query
      schema: {type: string, enum: [FULL, RESULT, ACK]}
    newQty:
      name: newQty
      in: query
      required: true
      schema: {$ref: '#/components/schemas/Decimal'}
    omitZeroBalances:
      name: omitZeroBalances
      in: query
      schema: {type: boolean}
    orderId:
      name: orderId
      in: query
      schema: {$ref: '#/components/schemas/Id'}
    orderIdRequired:
      name: orderId
      in: query
      required: true
      schema: {$ref: '#/components/schemas/Id'}
    orderListId:
      name: orderListId
      in: query
      schema: {$ref: '#/components/schemas/Id'}
    orderRateLimitExceededMode:
      name: orderRateLimitExceededMode
      in: query
      schema: {type: string, enum: [DO_NOTHING]}
    origClientOrderId:
      name: origClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientId'}
    page:
      name: page
      in: query
      description: The number of the page, from 1. Pages count forward from startTime, and otherwise back from the last row.
      schema: {type: integer}
    pegPriceType:
      name: pegPriceType
      in: query
      description: Takes the price of a LIMIT or LIMIT_MAKER order from the book, instead of price.
      schema: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}
    pendingAboveClientOrderId:
      name: pendingAboveClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientId'}
    pendingAbovePrice:
      name: pendingAbovePrice
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    pendingAboveStopPrice:
      name: pendingAboveStopPrice
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    pendingAboveTimeInForce:
      name: pendingAboveTimeInForce
      in: query
      schema: {type: string, enum: [GTC]}
    pendingAboveType:
      name: pendingAboveType
      in: query
      required: true
      schema: {$ref: '#/components/schemas/OrderType'}
    pendingBelowClientOrderId:
      name: pendingBelowClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientId'}
    pendingBelowPrice:
      name: pendingBelowPrice
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    pendingBelowStopPrice:
      name: pendingBelowStopPrice
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    pendingBelowTimeInForce:
      name: pendingBelowTimeInForce
      in: query
      schema: {type: string, enum: [GTC]}
    pendingBelowType:
      name: pendingBelowType
      in: query
      required: true
      schema: {$ref: '#/components/schemas/OrderType'}
    pendingClientOrderId:
      name: pendingClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientId'}
    pendingPrice:
      name: pendingPrice
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    pendingQuantity:
      name: pendingQuantity
      in: query
      required: true
      schema: {$ref: '#/components/schemas/Decimal'}
    pendingSide:
      name: pendingSide
      in: query
      required: true
      schema: {$ref: '#/components/schemas/Side'}
    pendingStopPrice:
      name: pendingStopPrice
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    pendingTimeInForce:
      name: pendingTimeInForce
      in: query
      schema: {type: string, enum: [GTC]}
    pendingType:
      name: pendingType
      in: query
      required: true
      schema: {$ref: '#/components/schemas/OrderType'}
    permissions:
      name: permissions
      in: query
      schema: {type: string}
    preventedMatchId:
      name: preventedMatchId
      in: query
      schema: {$ref: '#/components/schemas/Id'}
    price:
      name: price
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    priceRequired:
      name: price
      in: query
      required: true
      schema: {$ref: '#/components/schemas/Decimal'}
    quantity:
      name: quantity
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    quantityRequired:
      name: quantity
      in: query
      required: true
      schema: {$ref: '#/components/schemas/Decimal'}
    quoteOrderQty:
      name: quoteOrderQty
      in: query
      description: The amount of a market order in the quote asset, instead of quantity.
      schema: {$ref: '#/components/schemas/Decimal'}
    recvWindow:
      name: recvWindow
      in: query
      schema: {type: number, maximum: 60000, default: 5000}
    reduceOnly:
      name: reduceOnly
      in: query
      schema: {type: boolean}
    selfTradePreventionMode:
      name: selfTradePreventionMode
      in: query
      description: The default is the session's mode, which is the only one that a list accepts.
      schema: {$ref: '#/components/schemas/Prevention'}
    showPermissionSets:
      name: showPermissionSets
      in: query
      schema: {type: boolean}
    side:
      name: side
      in: query
      required: true
      schema: {$ref: '#/components/schemas/Side'}
    listenKey:
      name: listenKey
      in: query
      schema: {type: string}
    signatureUnlessToken:
      name: signature
      in: query
      description: Required unless the API key has its token.
      schema: {type: string}
    timestampUnlessToken:
      name: timestamp
      in: query
      description: Required with a signature.
      schema: {$ref: '#/components/schemas/Time'}
    signature:
      name: signature
      in: query
      required: true
      description: Ed25519 in Base64, or HMAC-SHA256 in hexadecimal, of the query string followed by the body.
      schema: {type: string}
    startTime:
      name: startTime
      in: query
      schema: {$ref: '#/components/schemas/Time'}
    stopClientOrderId:
      name: stopClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientId'}
    stopLimitPrice:
      name: stopLimitPrice
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    stopLimitTimeInForce:
      name: stopLimitTimeInForce
      in: query
      schema: {type: string, enum: [GTC]}
    stopPrice:
      name: stopPrice
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    stopPriceRequired:
      name: stopPrice
      in: query
      required: true
      schema: {$ref: '#/components/schemas/Decimal'}
    strategyId:
      name: strategyId
      in: query
      schema: {$ref: '#/components/schemas/Id'}
    strategyType:
      name: strategyType
      in: query
      schema: {type: integer, minimum: 1000000}
    symbol:
      name: symbol
      in: query
      schema: {type: string}
    qtyLimit:
      name: qtyLimit
      in: query
      required: true
      description: The executed quantity that triggers the protection. 0 turns it off.
      schema: {$ref: '#/components/schemas/Decimal'}
    windowTimeInMilliseconds:
      name: windowTimeInMilliseconds
      in: query
      description: The rolling window, from 1 to 99,999,999. Required unless `qtyLimit` is 0.
      schema: {type: integer}
    countdownTime:
      name: countdownTime
      in: query
      required: true
      description: In milliseconds. 0 clears the countdown.
      schema: {type: integer}
    symbolRequired:
      name: symbol
      in: query
      required: true
      schema: {type: string}
    symbolStatus:
      name: symbolStatus
      in: query
      schema: {$ref: '#/components/schemas/SymbolStatus'}
    symbols:
      name: symbols
      in: query
      description: A JSON array of symbols, instead of symbol.
      schema: {type: string}
    tickerType:
      name: type
      in: query
      schema: {type: string, enum: [FULL, MINI]}
    timeInForce:
      name: timeInForce
      in: query
      schema: {type: string, enum: [GTC, IOC, FOK]}
    timeZone:
      name: timeZone
      in: query
      description: An offset from -12:00 to +14:00.
      schema: {type: string}
    timestamp:
      name: timestamp
      in: query
      required: true
      schema: {$ref: '#/components/schemas/Time'}
    trailingDelta:
      name: trailingDelta
      in: query
      description: In basis points.
      schema: {type: integer}
    type:
      name: type
      in: query
      required: true
      schema: {$ref: '#/components/schemas/OrderType'}
    windowSize:
      name: windowSize
      in: query
      description: 1m to 59m, 1h to 23h or 1d to 7d. The default is 1d.
      schema: {type: string}
    workingClientOrderId:
      name: workingClientOrderId
      in: query
      schema: {$ref: '#/components/schemas/ClientId'}
    workingPrice:
      name: workingPrice
      in: query
      schema: {$ref: '#/components/schemas/Decimal'}
    workingQuantity:
      name: workingQuantity
      in: query
      required: true
      schema: {$ref: '#/components/schemas/Decimal'}
    workingSide:
      name: workingSide
      in: query
      required: true
      schema: {$ref: '#/components/schemas/Side'}
    workingTimeInForce:
      name: workingTimeInForce
      in: query
      schema: {type: string, enum: [GTC]}
    workingType:
      name: workingType
      in: query
      required: true
      schema: {$ref: '#/components/schemas/OrderType'}
  schemas:
    Decimal:
      type: string
      pattern: '^-?\d+(\.\d+)?$'
    Id:
      description: An integer, written as a string from 2^53 on.
      type: [integer, string]
      format: int64
    Time:
      description: Milliseconds since 1970, or microseconds if the client asks for them.
      type: integer
      format: int64
    Side:
      type: string
      enum: [BUY, SELL]
    OrderType:
      type: string
      enum: [LIMIT, LIMIT_MAKER, MARKET, STOP_LOSS, STOP_LOSS_LIMIT, TAKE_PROFIT, TAKE_PROFIT_LIMIT]
    Prevention:
      type: string
      enum: [NONE, EXPIRE_TAKER, EXPIRE_MAKER, EXPIRE_BOTH, DECREMENT]
    SymbolStatus:
      type: string
      enum: [TRADING, HALT, BREAK, PRE_TRADING, AUCTION_MATCH]
    OrderStatus:
      type: string
      enum: [PENDING_NEW, NEW, PARTIALLY_FILLED, FILLED, CANCELED, EXPIRED, EXPIRED_IN_MATCH]
    ClientId:
      type: string
      minLength: 1
      maxLength: 36
    Error:
      type: object
      required: [code, msg]
      properties:
        code: {type: integer}
        msg: {type: string}
        data: {type: object, properties: {reason: {type: string}}}
    Health:
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [READY]}
    SystemStatus:
      type: object
      required: [status, msg]
      properties:
        status: {type: integer}
        msg: {type: string}
    ServerTime:
      type: object
      required: [serverTime]
      properties:
        serverTime: {$ref: '#/components/schemas/Time'}
    NoSymbols:
      type: object
      required: [symbols]
      properties:
        symbols: {type: array, maxItems: 0}
    RateLimit:
      type: object
      required: [rateLimitType, interval, intervalNum, limit]
      properties:
        rateLimitType: {type: string, enum: [REQUEST_WEIGHT, ORDERS]}
        interval: {type: string, enum: [SECOND, MINUTE]}
        intervalNum: {type: integer}
        limit: {type: integer}
        count: {type: integer}
    Filter:
      type: object
      required: [filterType]
      properties:
        filterType: {type: string}
        minPrice: {$ref: '#/components/schemas/Decimal'}
        maxPrice: {$ref: '#/components/schemas/Decimal'}
        tickSize: {$ref: '#/components/schemas/Decimal'}
        minQty: {$ref: '#/components/schemas/Decimal'}
        maxQty: {$ref: '#/components/schemas/Decimal'}
        stepSize: {$ref: '#/components/schemas/Decimal'}
        notional: {$ref: '#/components/schemas/Decimal'}
        minNotional: {$ref: '#/components/schemas/Decimal'}
        maxNotional: {$ref: '#/components/schemas/Decimal'}
        multiplierUp: {$ref: '#/components/schemas/Decimal'}
        multiplierDown: {$ref: '#/components/schemas/Decimal'}
        applyMinToMarket: {type: boolean}
        applyMaxToMarket: {type: boolean}
        avgPriceMins: {type: integer}
        limit: {type: integer}
        minTrailingAboveDelta: {type: integer}
        maxTrailingAboveDelta: {type: integer}
        minTrailingBelowDelta: {type: integer}
        maxTrailingBelowDelta: {type: integer}
        maxNumOrders: {type: integer}
        maxNumAlgoOrders: {type: integer}
        maxNumIcebergOrders: {type: integer}
    Symbol:
      type: object
      required: [symbol, state, baseAsset, quoteAsset, status, baseAssetPrecision, quotePrecision,
        quoteAssetPrecision, baseCommissionPrecision, quoteCommissionPrecision, orderTypes, icebergAllowed,
        ocoAllowed, otoAllowed, opoAllowed, quoteOrderQtyMarketAllowed, allowTrailingStop, cancelReplaceAllowed,
        amendAllowed, pegInstructionsAllowed, isSpotTradingAllowed, isMarginTradingAllowed, permissions,
        permissionSets, defaultSelfTradePreventionMode, allowedSelfTradePreventionModes, filters]
      properties:
        symbol: {type: string}
        state: {type: string}
        baseAsset: {type: string}
        quoteAsset: {type: string}
        status: {$ref: '#/components/schemas/SymbolStatus'}
        baseAssetPrecision: {type: integer}
        quotePrecision: {type: integer}
        quoteAssetPrecision: {type: integer}
        baseCommissionPrecision: {type: integer}
        quoteCommissionPrecision: {type: integer}
        orderTypes: {type: array, items: {$ref: '#/components/schemas/OrderType'}}
        icebergAllowed: {type: boolean}
        ocoAllowed: {type: boolean}
        otoAllowed: {type: boolean}
        opoAllowed: {type: boolean}
        quoteOrderQtyMarketAllowed: {type: boolean}
        allowTrailingStop: {type: boolean}
        cancelReplaceAllowed: {type: boolean}
        amendAllowed: {type: boolean}
        pegInstructionsAllowed: {type: boolean}
        isSpotTradingAllowed: {type: boolean}
        isMarginTradingAllowed: {type: boolean}
        closingOnly: {type: boolean}
        maxNumPeggedOrders: {type: integer}
        permissions: {type: array, maxItems: 0}
        permissionSets: {type: array, items: {type: array, items: {type: string}}}
        defaultSelfTradePreventionMode: {$ref: '#/components/schemas/Prevention'}
        allowedSelfTradePreventionModes: {type: array, items: {$ref: '#/components/schemas/Prevention'}}
        filters: {type: array, items: {$ref: '#/components/schemas/Filter'}}
    ExchangeInfo:
      type: object
      required: [timezone, serverTime, rateLimits, exchangeFilters, symbols]
      properties:
        timezone: {type: string}
        serverTime: {$ref: '#/components/schemas/Time'}
        rateLimits: {type: array, items: {$ref: '#/components/schemas/RateLimit'}}
        exchangeFilters: {type: array, maxItems: 0}
        maxNumOrders: {type: integer}
        maxNumIcebergOrders: {type: integer}
        symbols: {type: array, items: {$ref: '#/components/schemas/Symbol'}}
    ExecutionRules:
      type: object
      required: [symbolRules]
      properties:
        symbolRules: {type: array, items: {$ref: '#/components/schemas/SymbolRules'}}
    SymbolRules:
      type: object
      required: [symbol, rules]
      properties:
        symbol: {type: string}
        rules: {type: array, items: {$ref: '#/components/schemas/PriceRange'}}
    PriceRange:
      type: object
      required: [ruleType, bidLimitMultUp, askLimitMultDown]
      properties:
        ruleType: {type: string, enum: [PRICE_RANGE]}
        bidLimitMultUp: {$ref: '#/components/schemas/Decimal'}
        askLimitMultDown: {$ref: '#/components/schemas/Decimal'}
    ReferencePrice:
      type: object
      required: [symbol, referencePrice, timestamp]
      properties:
        symbol: {type: string}
        referencePrice: {$ref: '#/components/schemas/Decimal'}
        timestamp: {$ref: '#/components/schemas/Time'}
    ReferenceCalculation:
      type: object
      required: [symbol, calculationType, externalCalculationId]
      properties:
        symbol: {type: string}
        calculationType: {type: string, enum: [EXTERNAL]}
        externalCalculationId: {type: integer}
    Depth:
      description: Each level is a price and a quantity.
      type: object
      required: [lastUpdateId, bids, asks]
      properties:
        lastUpdateId: {$ref: '#/components/schemas/Id'}
        bids: {type: array, items: {type: array, items: {$ref: '#/components/schemas/Decimal'}}}
        asks: {type: array, items: {type: array, items: {$ref: '#/components/schemas/Decimal'}}}
    Trade:
      type: object
      required: [id, price, qty, quoteQty, time, isBuyerMaker, isBestMatch]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        price: {$ref: '#/components/schemas/Decimal'}
        qty: {$ref: '#/components/schemas/Decimal'}
        quoteQty: {$ref: '#/components/schemas/Decimal'}
        time: {$ref: '#/components/schemas/Time'}
        isBuyerMaker: {type: boolean}
        isBestMatch: {type: boolean}
    AggregateTrade:
      type: object
      required: [a, f, l, p, q, T, m, M]
      properties:
        a: {$ref: '#/components/schemas/Id'}
        f: {$ref: '#/components/schemas/Id'}
        l: {$ref: '#/components/schemas/Id'}
        p: {$ref: '#/components/schemas/Decimal'}
        q: {$ref: '#/components/schemas/Decimal'}
        T: {$ref: '#/components/schemas/Time'}
        m: {type: boolean}
        M: {type: boolean}
    Candle:
      type: array
      maxItems: 12
      prefixItems:
        - {$ref: '#/components/schemas/Time', title: Open time}
        - {$ref: '#/components/schemas/Decimal', title: Open}
        - {$ref: '#/components/schemas/Decimal', title: High}
        - {$ref: '#/components/schemas/Decimal', title: Low}
        - {$ref: '#/components/schemas/Decimal', title: Close}
        - {$ref: '#/components/schemas/Decimal', title: Volume}
        - {$ref: '#/components/schemas/Time', title: Close time}
        - {$ref: '#/components/schemas/Decimal', title: Quote volume}
        - {type: integer, title: Trades}
        - {$ref: '#/components/schemas/Decimal', title: Taker buy volume}
        - {$ref: '#/components/schemas/Decimal', title: Taker buy quote volume}
        - {type: string, title: Unused}
    AveragePrice:
      type: object
      required: [mins, price, closeTime]
      properties:
        mins: {type: integer}
        price: {$ref: '#/components/schemas/Decimal'}
        closeTime: {$ref: '#/components/schemas/Time'}
    Price:
      type: object
      required: [symbol, price]
      properties:
        symbol: {type: string}
        price: {$ref: '#/components/schemas/Decimal'}
    BookTicker:
      type: object
      required: [symbol, bidPrice, bidQty, askPrice, askQty]
      properties:
        symbol: {type: string}
        bidPrice: {$ref: '#/components/schemas/Decimal'}
        bidQty: {$ref: '#/components/schemas/Decimal'}
        askPrice: {$ref: '#/components/schemas/Decimal'}
        askQty: {$ref: '#/components/schemas/Decimal'}
    Ticker:
      description: MINI has only the required fields. Only the 24-hour ticker has those from prevClosePrice on.
      type: object
      required: [symbol, openPrice, highPrice, lowPrice, lastPrice, volume, quoteVolume, openTime, closeTime, firstId,
        lastId, count]
      properties:
        symbol: {type: string}
        openPrice: {$ref: '#/components/schemas/Decimal'}
        highPrice: {$ref: '#/components/schemas/Decimal'}
        lowPrice: {$ref: '#/components/schemas/Decimal'}
        lastPrice: {$ref: '#/components/schemas/Decimal'}
        volume: {$ref: '#/components/schemas/Decimal'}
        quoteVolume: {$ref: '#/components/schemas/Decimal'}
        openTime: {$ref: '#/components/schemas/Time'}
        closeTime: {$ref: '#/components/schemas/Time'}
        firstId: {$ref: '#/components/schemas/Id'}
        lastId: {$ref: '#/components/schemas/Id'}
        count: {type: integer}
        priceChange: {$ref: '#/components/schemas/Decimal'}
        priceChangePercent: {$ref: '#/components/schemas/Decimal'}
        weightedAvgPrice: {$ref: '#/components/schemas/Decimal'}
        prevClosePrice: {$ref: '#/components/schemas/Decimal'}
        lastQty: {$ref: '#/components/schemas/Decimal'}
        bidPrice: {$ref: '#/components/schemas/Decimal'}
        bidQty: {$ref: '#/components/schemas/Decimal'}
        askPrice: {$ref: '#/components/schemas/Decimal'}
        askQty: {$ref: '#/components/schemas/Decimal'}
    Order:
      type: object
      required: [symbol, clientOrderId, orderId, orderListId, price, origQty, executedQty, cummulativeQuoteQty,
        origQuoteOrderQty, stopPrice, icebergQty, status, timeInForce, type, side, workingTime,
        selfTradePreventionMode, time, updateTime, isWorking]
      properties:
        symbol: {type: string}
        clientOrderId: {type: string}
        orderId: {$ref: '#/components/schemas/Id'}
        orderListId: {$ref: '#/components/schemas/Id'}
        price: {$ref: '#/components/schemas/Decimal'}
        origQty: {$ref: '#/components/schemas/Decimal'}
        executedQty: {$ref: '#/components/schemas/Decimal'}
        cummulativeQuoteQty: {$ref: '#/components/schemas/Decimal'}
        origQuoteOrderQty: {$ref: '#/components/schemas/Decimal'}
        stopPrice: {$ref: '#/components/schemas/Decimal'}
        icebergQty: {$ref: '#/components/schemas/Decimal'}
        status: {$ref: '#/components/schemas/OrderStatus'}
        timeInForce: {type: string}
        type: {$ref: '#/components/schemas/OrderType'}
        side: {$ref: '#/components/schemas/Side'}
        workingTime: {$ref: '#/components/schemas/Time'}
        selfTradePreventionMode: {$ref: '#/components/schemas/Prevention'}
        trailingDelta: {type: integer}
        strategyType: {type: integer}
        strategyId: {$ref: '#/components/schemas/Id'}
        pegPriceType: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}
        peggedPrice: {$ref: '#/components/schemas/Decimal'}
        time: {$ref: '#/components/schemas/Time'}
        updateTime: {$ref: '#/components/schemas/Time'}
        isWorking: {type: boolean}
    OrderReport:
      description: An order after a request. ACK has only the required fields, and only an amend has those from qty on.
      type: object
      required: [symbol, clientOrderId, orderId, orderListId, transactTime]
      properties:
        symbol: {type: string}
        clientOrderId: {type: string}
        orderId: {$ref: '#/components/schemas/Id'}
        orderListId: {$ref: '#/components/schemas/Id'}
        transactTime: {$ref: '#/components/schemas/Time'}
        price: {$ref: '#/components/schemas/Decimal'}
        origQty: {$ref: '#/components/schemas/Decimal'}
        executedQty: {$ref: '#/components/schemas/Decimal'}
        cummulativeQuoteQty: {$ref: '#/components/schemas/Decimal'}
        origQuoteOrderQty: {$ref: '#/components/schemas/Decimal'}
        stopPrice: {$ref: '#/components/schemas/Decimal'}
        icebergQty: {$ref: '#/components/schemas/Decimal'}
        status: {$ref: '#/components/schemas/OrderStatus'}
        timeInForce: {type: string}
        type: {$ref: '#/components/schemas/OrderType'}
        side: {$ref: '#/components/schemas/Side'}
        workingTime: {$ref: '#/components/schemas/Time'}
        selfTradePreventionMode: {$ref: '#/components/schemas/Prevention'}
        trailingDelta: {type: integer}
        strategyType: {type: integer}
        strategyId: {$ref: '#/components/schemas/Id'}
        pegPriceType: {type: string, enum: [PRIMARY_PEG, MARKET_PEG]}
        peggedPrice: {$ref: '#/components/schemas/Decimal'}
        fills: {type: array, items: {$ref: '#/components/schemas/Fill'}}
        fillsTruncated: {type: boolean}
        origClientOrderId: {type: string}
        qty: {$ref: '#/components/schemas/Decimal'}
        quoteOrderQty: {$ref: '#/components/schemas/Decimal'}
        cumulativeQuoteQty: {$ref: '#/components/schemas/Decimal'}
    Fill:
      type: object
      required: [price, qty, commission, commissionAsset, tradeId]
      properties:
        price: {$ref: '#/components/schemas/Decimal'}
        qty: {$ref: '#/components/schemas/Decimal'}
        commission: {$ref: '#/components/schemas/Decimal'}
        commissionAsset: {type: string}
        tradeId: {$ref: '#/components/schemas/Id'}
    Amended:
      type: object
      required: [transactTime, executionId, amendedOrder]
      properties:
        transactTime: {$ref: '#/components/schemas/Time'}
        executionId: {$ref: '#/components/schemas/Id'}
        amendedOrder: {$ref: '#/components/schemas/OrderReport'}
        listStatus: {$ref: '#/components/schemas/OrderList'}
    Replaced:
      type: object
      required: [cancelResult, newOrderResult, cancelResponse, newOrderResponse]
      properties:
        cancelResult: {type: string, enum: [SUCCESS]}
        newOrderResult: {type: string, enum: [SUCCESS]}
        cancelResponse: {$ref: '#/components/schemas/OrderReport'}
        newOrderResponse: {$ref: '#/components/schemas/OrderReport'}
    OrderIds:
      type: object
      required: [symbol, clientOrderId, orderId]
      properties:
        symbol: {type: string}
        clientOrderId: {type: string}
        orderId: {$ref: '#/components/schemas/Id'}
    OrderList:
      type: object
      required: [orderListId, contingencyType, listStatusType, listOrderStatus, listClientOrderId, symbol,
        transactionTime, orders]
      properties:
        orderListId: {$ref: '#/components/schemas/Id'}
        contingencyType: {type: string, enum: [OCO, OTO]}
        listStatusType: {type: string, enum: [EXEC_STARTED, ALL_DONE]}
        listOrderStatus: {type: string, enum: [EXECUTING, ALL_DONE]}
        listClientOrderId: {type: string}
        symbol: {type: string}
        transactionTime: {$ref: '#/components/schemas/Time'}
        orders: {type: array, items: {$ref: '#/components/schemas/OrderIds'}}
        orderReports: {type: array, items: {$ref: '#/components/schemas/OrderReport'}}
    OwnTrade:
      type: object
      required: [symbol, commissionAsset, id, orderId, orderListId, price, qty, quoteQty, commission, time, isBuyer,
        isMaker, isBestMatch]
      properties:
        symbol: {type: string}
        commissionAsset: {type: string}
        id: {$ref: '#/components/schemas/Id'}
        orderId: {$ref: '#/components/schemas/Id'}
        orderListId: {$ref: '#/components/schemas/Id'}
        executionId: {$ref: '#/components/schemas/Id'}
        price: {$ref: '#/components/schemas/Decimal'}
        qty: {$ref: '#/components/schemas/Decimal'}
        quoteQty: {$ref: '#/components/schemas/Decimal'}
        commission: {$ref: '#/components/schemas/Decimal'}
        time: {$ref: '#/components/schemas/Time'}
        isBuyer: {type: boolean}
        isMaker: {type: boolean}
        isBestMatch: {type: boolean}
    Amendment:
      type: object
      required: [symbol, origClientOrderId, newClientOrderId, orderId, executionId, origQty, newQty, time]
      properties:
        symbol: {type: string}
        origClientOrderId: {type: string}
        newClientOrderId: {type: string}
        orderId: {$ref: '#/components/schemas/Id'}
        executionId: {$ref: '#/components/schemas/Id'}
        origQty: {$ref: '#/components/schemas/Decimal'}
        newQty: {$ref: '#/components/schemas/Decimal'}
        time: {$ref: '#/components/schemas/Time'}
    PreventedMatch:
      type: object
      required: [symbol, makerSymbol, preventedMatchId, takerOrderId, makerOrderId, selfTradePreventionMode, price,
        transactTime]
      properties:
        symbol: {type: string}
        makerSymbol: {type: string}
        preventedMatchId: {$ref: '#/components/schemas/Id'}
        takerOrderId: {$ref: '#/components/schemas/Id'}
        makerOrderId: {$ref: '#/components/schemas/Id'}
        selfTradePreventionMode: {$ref: '#/components/schemas/Prevention'}
        price: {$ref: '#/components/schemas/Decimal'}
        takerPreventedQuantity: {$ref: '#/components/schemas/Decimal'}
        makerPreventedQuantity: {$ref: '#/components/schemas/Decimal'}
        transactTime: {$ref: '#/components/schemas/Time'}
    VoidedReports:
      type: object
      required: [generation, startTime, endTime, firstExecutionId, lastExecutionId, orders, trades]
      properties:
        generation: {type: integer}
        startTime: {$ref: '#/components/schemas/Time'}
        endTime: {$ref: '#/components/schemas/Time'}
        firstExecutionId: {$ref: '#/components/schemas/Id'}
        lastExecutionId: {$ref: '#/components/schemas/Id'}
        orders: {type: array, items: {$ref: '#/components/schemas/OrderIds'}}
        trades: {type: array, items: {$ref: '#/components/schemas/OwnTrade'}}
    Rates:
      type: object
      required: [maker, taker]
      properties:
        maker: {$ref: '#/components/schemas/Decimal'}
        taker: {$ref: '#/components/schemas/Decimal'}
        buyer: {$ref: '#/components/schemas/Decimal'}
        seller: {$ref: '#/components/schemas/Decimal'}
    Discount:
      type: object
      required: [enabledForAccount, enabledForSymbol, discountAsset, discount]
      properties:
        enabledForAccount: {type: boolean}
        enabledForSymbol: {type: boolean}
        discountAsset: {type: 'null'}
        discount: {$ref: '#/components/schemas/Decimal'}
    Commission:
      type: object
      required: [symbol, standardCommission, specialCommission, taxCommission, discount]
      properties:
        symbol: {type: string}
        standardCommission: {$ref: '#/components/schemas/Rates'}
        specialCommission: {$ref: '#/components/schemas/Rates'}
        taxCommission: {$ref: '#/components/schemas/Rates'}
        discount: {$ref: '#/components/schemas/Discount'}
    TestResult:
      type: object
      properties:
        standardCommissionForOrder: {$ref: '#/components/schemas/Rates'}
        specialCommissionForOrder: {$ref: '#/components/schemas/Rates'}
        taxCommissionForOrder: {$ref: '#/components/schemas/Rates'}
        discount: {$ref: '#/components/schemas/Discount'}
    Balance:
      type: object
      required: [asset, free, locked]
      properties:
        asset: {type: string}
        free: {$ref: '#/components/schemas/Decimal'}
        locked: {$ref: '#/components/schemas/Decimal'}
    Account:
      type: object
      required: [makerCommission, takerCommission, buyerCommission, sellerCommission, uid, commissionRates, canTrade,
        canWithdraw, canDeposit, brokered, requireSelfTradePrevention, preventSor, accountType, updateTime,
        permissions, balances]
      properties:
        makerCommission: {type: integer}
        takerCommission: {type: integer}
        buyerCommission: {type: integer}
        sellerCommission: {type: integer}
        uid: {type: integer}
        commissionRates: {$ref: '#/components/schemas/Rates'}
        canTrade: {type: boolean}
        canWithdraw: {type: boolean}
        canDeposit: {type: boolean}
        brokered: {type: boolean}
        requireSelfTradePrevention: {type: boolean}
        preventSor: {type: boolean}
        accountType: {type: string, enum: [SPOT]}
        updateTime: {$ref: '#/components/schemas/Time'}
        permissions: {type: array, items: {type: string}}
        balances: {type: array, items: {$ref: '#/components/schemas/Balance'}}
    Filters:
      type: object
      required: [exchangeFilters, assetFilters, symbolFilters]
      properties:
        exchangeFilters: {type: array, items: {$ref: '#/components/schemas/Filter'}}
        assetFilters: {type: array, maxItems: 0}
        symbolFilters: {type: array, items: {$ref: '#/components/schemas/Filter'}}
    TradeFee:
      type: object
      required: [symbol, makerCommission, takerCommission]
      properties:
        symbol: {type: string}
        makerCommission: {$ref: '#/components/schemas/Decimal'}
        takerCommission: {$ref: '#/components/schemas/Decimal'}
    Asset:
      type: object
      required: [depositStatus, withdrawStatus, minWithdrawAmount, withdrawFee]
      properties:
        depositStatus: {type: boolean}
        withdrawStatus: {type: boolean}
        minWithdrawAmount: {$ref: '#/components/schemas/Decimal'}
        withdrawFee: {$ref: '#/components/schemas/Decimal'}
    Coin:
      type: object
      required: [coin, name, free, locked, freeze, withdrawing, trading, depositAllEnable, withdrawAllEnable,
        networkList]
      properties:
        coin: {type: string}
        name: {type: string}
        free: {$ref: '#/components/schemas/Decimal'}
        locked: {$ref: '#/components/schemas/Decimal'}
        freeze: {$ref: '#/components/schemas/Decimal'}
        withdrawing: {$ref: '#/components/schemas/Decimal'}
        trading: {type: boolean}
        depositAllEnable: {type: boolean}
        withdrawAllEnable: {type: boolean}
        networkList: {type: array, maxItems: 0}
    KeyRights:
      type: object
      required: [ipRestrict, enableReading, enableSpotAndMarginTrading, enableWithdrawals, enableInternalTransfer,
        enableMargin, enableFutures]
      properties:
        ipRestrict: {type: boolean}
        enableReading: {type: boolean}
        enableSpotAndMarginTrading: {type: boolean}
        enableWithdrawals: {type: boolean}
        enableInternalTransfer: {type: boolean}
        enableMargin: {type: boolean}
        enableFutures: {type: boolean}
    Done:
      type: object
      required: [code, msg]
      properties:
        code: {type: integer}
        msg: {type: string}
    FuturesInfo:
      type: object
      required: [timezone, serverTime, rateLimits, symbols, exchangeFilters]
      properties:
        timezone: {type: string}
        serverTime: {$ref: '#/components/schemas/Time'}
        rateLimits: {type: array, items: {$ref: '#/components/schemas/RateLimit'}}
        symbols: {type: array, items: {$ref: '#/components/schemas/Perpetual'}}
        exchangeFilters: {type: array, maxItems: 0}
        maxNumOrders: {type: integer}
    Perpetual:
      type: object
      required: [symbol, pair, contractType, deliveryDate, status, state, baseAsset, quoteAsset, marginAsset,
        pricePrecision, quantityPrecision, baseAssetPrecision, quotePrecision, liquidationFee, orderTypes,
        timeInForce, filters, name, onboardDate, underlyingType, underlyingSubType, triggerProtect,
        maintMarginPercent, requiredMarginPercent, marketTakeBound]
      properties:
        symbol: {type: string}
        pair: {type: string}
        contractType: {type: string, enum: [PERPETUAL]}
        closingOnly: {type: boolean}
        deliveryDate: {$ref: '#/components/schemas/Time'}
        status:
          type: string
          description: The last four appear only without json.pairNames.
          enum: [TRADING, TRADING_HALT, PENDING_TRADING, CLOSE, HALT, PRE_TRADING, AUCTION_MATCH, BREAK]
        state: {type: string}
        baseAsset: {type: string}
        quoteAsset: {type: string}
        marginAsset: {type: string}
        pricePrecision: {type: integer}
        quantityPrecision: {type: integer}
        baseAssetPrecision: {type: integer}
        quotePrecision: {type: integer}
        liquidationFee: {$ref: '#/components/schemas/Decimal'}
        orderTypes: {type: array, items: {type: string}}
        timeInForce: {type: array, items: {type: string}}
        filters: {type: array, items: {$ref: '#/components/schemas/Filter'}}
        name: {type: string, description: The perpetual's own name.}
        onboardDate: {type: integer, description: Always 0. The engine keeps no listing date.}
        underlyingType: {type: string, enum: [COIN]}
        underlyingSubType: {type: array, maxItems: 0}
        triggerProtect: {$ref: '#/components/schemas/Decimal', description: Always 0.}
        maintMarginPercent: {$ref: '#/components/schemas/Decimal', description: That of the first tier.}
        requiredMarginPercent: {$ref: '#/components/schemas/Decimal', description: At the highest leverage.}
        marketTakeBound: {$ref: '#/components/schemas/Decimal', description: The execution band; 0 if there is none.}
    PremiumIndex:
      type: object
      required: [symbol, markPrice, indexPrice, priced, lastFundingRate, interestRate, nextFundingTime, time,
        estimatedSettlePrice]
      properties:
        symbol: {type: string}
        markPrice: {$ref: '#/components/schemas/Decimal'}
        indexPrice: {$ref: '#/components/schemas/Decimal'}
        priced: {type: boolean}
        lastFundingRate: {$ref: '#/components/schemas/Decimal'}
        interestRate: {$ref: '#/components/schemas/Decimal'}
        nextFundingTime: {$ref: '#/components/schemas/Time'}
        time: {$ref: '#/components/schemas/Time'}
        estimatedSettlePrice: {$ref: '#/components/schemas/Decimal', description: The index until final settlement begins.}
    FundingInfo:
      type: object
      required: [symbol, adjustedFundingRateCap, adjustedFundingRateFloor, fundingIntervalHours]
      properties:
        symbol: {type: string}
        adjustedFundingRateCap: {$ref: '#/components/schemas/Decimal'}
        adjustedFundingRateFloor: {$ref: '#/components/schemas/Decimal'}
        fundingIntervalHours: {type: [integer, number]}
    FundingRate:
      type: object
      required: [symbol, fundingTime, fundingRate, markPrice]
      properties:
        symbol: {type: string}
        fundingTime: {$ref: '#/components/schemas/Time'}
        fundingRate: {$ref: '#/components/schemas/Decimal'}
        markPrice: {$ref: '#/components/schemas/Decimal'}
    OpenInterest:
      type: object
      required: [symbol, openInterest, time]
      properties:
        symbol: {type: string}
        openInterest: {$ref: '#/components/schemas/Decimal'}
        time: {$ref: '#/components/schemas/Time'}
    Brackets:
      type: object
      required: [symbol, brackets]
      properties:
        symbol: {type: string}
        brackets: {type: array, items: {$ref: '#/components/schemas/Bracket'}}
    Bracket:
      type: object
      required: [bracket, initialLeverage, notionalFloor, notionalCap, maintMarginRatio, cum]
      properties:
        bracket: {type: integer}
        initialLeverage: {type: integer}
        notionalFloor: {$ref: '#/components/schemas/Decimal'}
        notionalCap: {$ref: '#/components/schemas/Decimal'}
        maintMarginRatio: {$ref: '#/components/schemas/Decimal'}
        cum: {$ref: '#/components/schemas/Decimal'}
    FuturesCommission:
      type: object
      required: [symbol, makerCommissionRate, takerCommissionRate]
      properties:
        symbol: {type: string}
        makerCommissionRate: {$ref: '#/components/schemas/Decimal'}
        takerCommissionRate: {$ref: '#/components/schemas/Decimal'}
    FuturesOrder:
      type: object
      required: [orderId, clientOrderId, status, type, origType, origQty, stopPrice, time, symbol, side, positionSide,
        price, avgPrice, executedQty, cumQuote, timeInForce, reduceOnly, closePosition, priceProtect, workingType,
        updateTime]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        clientOrderId: {$ref: '#/components/schemas/ClientId'}
        status: {$ref: '#/components/schemas/OrderStatus'}
        type: {type: string}
        origType: {type: string}
        origQty: {$ref: '#/components/schemas/Decimal'}
        stopPrice: {$ref: '#/components/schemas/Decimal'}
        time: {$ref: '#/components/schemas/Time'}
        symbol: {type: string}
        side: {$ref: '#/components/schemas/Side'}
        positionSide: {type: string, enum: [BOTH]}
        price: {$ref: '#/components/schemas/Decimal'}
        avgPrice: {$ref: '#/components/schemas/Decimal'}
        executedQty: {$ref: '#/components/schemas/Decimal'}
        cumQuote: {$ref: '#/components/schemas/Decimal'}
        timeInForce: {type: string}
        reduceOnly: {type: boolean}
        closePosition: {type: boolean}
        priceProtect: {type: boolean}
        workingType: {type: string, enum: [CONTRACT_PRICE, MARK_PRICE, INDEX_PRICE]}
        updateTime: {$ref: '#/components/schemas/Time'}
        priceRate: {$ref: '#/components/schemas/Decimal'}
        activatePrice: {$ref: '#/components/schemas/Decimal'}
    AlgoOrder:
      type: object
      required: [algoId, clientAlgoId, algoType, algoStatus, orderType, quantity, triggerPrice, actualOrderId,
        createTime, symbol, side, positionSide, price, avgPrice, executedQty, cumQuote, timeInForce, reduceOnly,
        closePosition, priceProtect, workingType, updateTime]
      properties:
        algoId: {$ref: '#/components/schemas/Id'}
        clientAlgoId: {$ref: '#/components/schemas/ClientId'}
        algoType: {type: string, enum: [CONDITIONAL]}
        algoStatus: {type: string, enum: [NEW, TRIGGERED, FINISHED, CANCELED, EXPIRED, UNKNOWN]}
        orderType: {type: string}
        quantity: {$ref: '#/components/schemas/Decimal'}
        triggerPrice: {$ref: '#/components/schemas/Decimal'}
        actualOrderId: {type: string}
        createTime: {$ref: '#/components/schemas/Time'}
        symbol: {type: string}
        side: {$ref: '#/components/schemas/Side'}
        positionSide: {type: string, enum: [BOTH]}
        price: {$ref: '#/components/schemas/Decimal'}
        avgPrice: {$ref: '#/components/schemas/Decimal'}
        executedQty: {$ref: '#/components/schemas/Decimal'}
        cumQuote: {$ref: '#/components/schemas/Decimal'}
        timeInForce: {type: string}
        reduceOnly: {type: boolean}
        closePosition: {type: boolean}
        priceProtect: {type: boolean}
        workingType: {type: string, enum: [CONTRACT_PRICE, MARK_PRICE, INDEX_PRICE]}
        updateTime: {$ref: '#/components/schemas/Time'}
        callbackRate: {$ref: '#/components/schemas/Decimal'}
        activatePrice: {$ref: '#/components/schemas/Decimal'}
        code: {type: string, description: Only in the response to a cancel.}
        msg: {type: string}
    FuturesAccount:
      type: object
      required: [canTrade, multiAssetsMargin, assets, positions, canDeposit, canWithdraw, feeTier, updateTime]
      properties:
        canTrade: {type: boolean}
        multiAssetsMargin: {type: boolean}
        assets: {type: array, items: {$ref: '#/components/schemas/Wallet'}}
        positions: {type: array, items: {$ref: '#/components/schemas/Position'}}
        canDeposit: {type: boolean}
        canWithdraw: {type: boolean}
        feeTier: {type: integer, description: Always 0. The rates are in commissionRate.}
        updateTime: {$ref: '#/components/schemas/Time'}
    Wallet:
      type: object
      required: [asset, balance, walletBalance, unrealizedProfit, marginBalance, maintMargin, initialMargin,
        positionInitialMargin, openOrderInitialMargin, crossWalletBalance, crossUnPnl, availableBalance,
        maxWithdrawAmount, updateTime]
      properties:
        asset: {type: string}
        balance: {$ref: '#/components/schemas/Decimal'}
        walletBalance: {$ref: '#/components/schemas/Decimal'}
        unrealizedProfit: {$ref: '#/components/schemas/Decimal'}
        marginBalance: {$ref: '#/components/schemas/Decimal'}
        maintMargin: {$ref: '#/components/schemas/Decimal'}
        initialMargin: {$ref: '#/components/schemas/Decimal'}
        positionInitialMargin: {$ref: '#/components/schemas/Decimal'}
        openOrderInitialMargin: {$ref: '#/components/schemas/Decimal'}
        crossWalletBalance: {$ref: '#/components/schemas/Decimal'}
        crossUnPnl: {$ref: '#/components/schemas/Decimal'}
        availableBalance: {$ref: '#/components/schemas/Decimal'}
        maxWithdrawAmount: {$ref: '#/components/schemas/Decimal'}
        updateTime: {$ref: '#/components/schemas/Time'}
    Position:
      type: object
      required: [symbol, positionSide, positionAmt, entryPrice, markPrice, notional, unRealizedProfit,
        unrealizedProfit, liquidationPrice, leverage, marginAsset, marginType, isolated, isolatedWallet,
        isolatedMargin, initialMargin, maintMargin, positionInitialMargin, openOrderInitialMargin, updateTime]
      properties:
        symbol: {type: string}
        positionSide: {type: string, enum: [BOTH]}
        positionAmt: {$ref: '#/components/schemas/Decimal'}
        entryPrice: {$ref: '#/components/schemas/Decimal'}
        markPrice: {$ref: '#/components/schemas/Decimal'}
        notional: {$ref: '#/components/schemas/Decimal'}
        unRealizedProfit: {$ref: '#/components/schemas/Decimal'}
        unrealizedProfit: {$ref: '#/components/schemas/Decimal'}
        liquidationPrice: {$ref: '#/components/schemas/Decimal'}
        leverage: {$ref: '#/components/schemas/Decimal'}
        marginAsset: {type: string}
        marginType: {type: string, enum: [cross, isolated]}
        isolated: {type: boolean}
        isolatedWallet: {$ref: '#/components/schemas/Decimal'}
        isolatedMargin: {$ref: '#/components/schemas/Decimal'}
        initialMargin: {$ref: '#/components/schemas/Decimal'}
        maintMargin: {$ref: '#/components/schemas/Decimal'}
        positionInitialMargin: {$ref: '#/components/schemas/Decimal'}
        openOrderInitialMargin: {$ref: '#/components/schemas/Decimal'}
        updateTime: {$ref: '#/components/schemas/Time'}
    BatchResults:
      type: array
      description: One order or error for each element of the request, in the same order.
      items:
        oneOf:
          - $ref: '#/components/schemas/FuturesOrder'
          - $ref: '#/components/schemas/Error'
    AccountConfig:
      type: object
      required: [feeTier, canTrade, canDeposit, canWithdraw, dualSidePosition, multiAssetsMargin, tradeGroupId, updateTime]
      properties:
        feeTier: {type: integer, description: Always 0. The rates are at /fapi/v1/commissionRate.}
        canTrade: {type: boolean}
        canDeposit: {type: boolean}
        canWithdraw: {type: boolean}
        dualSidePosition: {type: boolean}
        multiAssetsMargin: {type: boolean}
        tradeGroupId: {type: integer}
        updateTime: {$ref: '#/components/schemas/Time'}
    AdlQuantile:
      type: object
      required: [symbol, ahead, behind, adlQuantile]
      properties:
        symbol: {type: string}
        ahead: {type: integer}
        behind: {type: integer}
        adlQuantile:
          type: object
          required: [LONG, SHORT, BOTH]
          properties:
            LONG: {type: integer}
            SHORT: {type: integer}
            BOTH: {type: integer}
    SymbolConfig:
      type: object
      required: [symbol, marginType, isAutoAddMargin, leverage, maxNotionalValue]
      properties:
        symbol: {type: string}
        marginType: {type: string, enum: [CROSSED, ISOLATED]}
        isAutoAddMargin: {type: boolean}
        leverage: {type: integer}
        maxNotionalValue: {$ref: '#/components/schemas/Decimal'}
    PositionMode:
      type: object
      required: [dualSidePosition]
      properties:
        dualSidePosition: {type: boolean}
    AssetMode:
      type: object
      required: [multiAssetsMargin]
      properties:
        multiAssetsMargin: {type: boolean}
    ListenKey:
      type: object
      required: [listenKey]
      properties:
        listenKey: {type: string}
    Protection:
      type: object
      required: [symbol, status, qtyLimit, windowTimeInMilliseconds, executedQty, coversOrders]
      properties:
        symbol: {type: string}
        status: {type: string, enum: ['OFF', ARMED, TRIGGERED]}
        qtyLimit: {$ref: '#/components/schemas/Decimal'}
        windowTimeInMilliseconds: {type: integer}
        executedQty: {$ref: '#/components/schemas/Decimal'}
        coversOrders: {type: boolean}
    Countdown:
      type: object
      required: [symbol, countdownTime]
      properties:
        symbol: {type: string}
        countdownTime: {type: string}
    Leverage:
      type: object
      required: [symbol, leverage, maxNotionalValue]
      properties:
        symbol: {type: string}
        leverage: {type: integer}
        maxNotionalValue: {$ref: '#/components/schemas/Decimal'}
    MarginMoved:
      type: object
      required: [code, msg, amount, type]
      properties:
        code: {type: integer}
        msg: {type: string}
        amount: {$ref: '#/components/schemas/Decimal'}
        type: {type: integer}
    FuturesTrade:
      type: object
      required: [symbol, id, orderId, side, positionSide, price, qty, quoteQty, realizedPnl, commission,
        commissionAsset, time, buyer, maker]
      properties:
        symbol: {type: string}
        id: {$ref: '#/components/schemas/Id'}
        orderId: {$ref: '#/components/schemas/Id'}
        side: {$ref: '#/components/schemas/Side'}
        positionSide: {type: string, enum: [BOTH]}
        price: {$ref: '#/components/schemas/Decimal'}
        qty: {$ref: '#/components/schemas/Decimal'}
        quoteQty: {$ref: '#/components/schemas/Decimal'}
        realizedPnl: {$ref: '#/components/schemas/Decimal'}
        commission: {$ref: '#/components/schemas/Decimal'}
        commissionAsset: {type: string}
        time: {$ref: '#/components/schemas/Time'}
        buyer: {type: boolean}
        maker: {type: boolean}
    Income:
      type: object
      required: [symbol, incomeType, income, asset, time, tranId, tradeId]
      properties:
        symbol: {type: string}
        incomeType: {type: string}
        income: {$ref: '#/components/schemas/Decimal'}
        asset: {type: string}
        time: {$ref: '#/components/schemas/Time'}
        tranId: {$ref: '#/components/schemas/Id'}
        tradeId: {type: string}
