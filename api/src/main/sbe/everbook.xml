<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  Everbook's message schema: commands, events, journal and snapshot records, requests to a site, and feeds.

  Prices are in the instrument's price units and must be multiples of its tick size. Quantities are in its quantity
  units and must be multiples of its lot size. Times are nanoseconds since the Unix epoch. Integers are little-endian,
  and blocks are padded to 8 bytes. Ids such as SEQ-1 refer to docs/reference/rules/README.md.

  The semanticType of a command lists the roles that may send it; any one of them is sufficient. Three senders are not
  sessions: LOG is the log itself, SITE is a site on its own connection, and GATEWAY is a gateway outside its sessions.

  Template ids are 1 to 99 and 500 to 999 for commands, 100 to 199 for events, 200 to 299 for snapshots, 300 to 399 for
  requests to a site or a gateway, 400 to 449 for market data, and 450 to 469 for drop copy. An id is never reassigned.

  Version 2 adds messages, enumerated values, and fields at the end of a block or in place of padding that was always 0.
  A version 1 reader skips what it does not know by using each message's block length.

  An addition that depends on a logic version stays in version 2 and raises only semanticVersion. An older site would
  refuse every command of a higher version, and the sites' journals, which store each event's version, must stay equal.

  SBE has no attributes for the following facts, so a message states them in the processing instruction 'everbook',
  which SBE tools ignore:

    logicVersion=N   The first logic version that has the message. Every command states it; for an event it defaults to 1.
    unnumbered       The command has no command number. This is implied for the senders LOG, SITE and GATEWAY.
    memo             A Memo may follow the command. This is implied for a numbered command that TRADER may send.
    replicated       Only a replicated exchange has the command.
    outsideEngine    The engine neither accepts nor publishes the message, and EventListener has no method for it.
    customers        The message is in the customers' schema, as all events are. Only such commands pass a binary gateway.
    generateClass    The build generates the command's class, with one setter for each field or choice of a set.
    response=EVENT   The event that confirms the command, for the Javadoc of that class.
    default.FIELD=V  The value of a field of that class until it is set, instead of zero.
    name.FIELD=NAME  Padding, or a reserved field of the header, that now carries data. The field keeps its released
                     name, and the generated class NamedFields reads and writes it under the new one.

  api/src/build/GenerateMessages.java reads these facts, and takes the Javadoc from the descriptions. MessagesPageTest
  generates docs/reference/messages.md from both.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="io.everbook.protocol" id="17730" version="2"
                   semanticVersion="1.4" description="Everbook" byteOrder="littleEndian">
  <types>
    <composite name="messageHeader" description="The header of every message.">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="varDataEncoding" description="Variable-length data, preceded by its length.">
      <type name="length" primitiveType="uint32" maxValue="65536"/>
      <type name="varData" primitiveType="uint8" length="0"/>
    </composite>

    <composite name="commandHeader"
               description="The first field of every command. The command's digest covers the template id and everything after 'reserved'.">
      <type name="sendTimeNs" primitiveType="int64" description="The sender's clock, for information only."/>
      <type name="commandNumber" primitiveType="int64" description="The command's number within its session, from 1; 0 for an unnumbered command."/>
      <type name="session" primitiveType="int32"/>
      <type name="partition" primitiveType="uint16"/>
      <type name="reserved" primitiveType="uint16" description="On a Logon, 338 if the client decodes CompactBatch. On a TestRequest, 343 if it decodes CompactRecords. Otherwise 0."/>
      <type name="instrument" primitiveType="int32" description="The instrument; 0 if the command concerns no instrument or all instruments. On a Logon, the low 32 bits of the next event number that the client expects, or 0."/>
      <type name="reserved2" primitiveType="int32" description="On a Logon, the newest generation that the client knows. On a SiteReport, the highest logic version at which a new exchange may start. Otherwise 0."/>
      <type name="validUntilNs" primitiveType="int64" description="The last engine time at which the command is valid; 0 for no limit."/>
    </composite>

    <composite name="eventHeader" description="The first field of every event.">
      <type name="sequence" primitiveType="int64" description="The sequence of the command that caused the event."/>
      <type name="timeNs" primitiveType="int64" description="The engine time of that command."/>
      <type name="executionId" primitiveType="int64" description="The event's number within the partition, from 1; 0 on a signal."/>
      <type name="eventNumber" primitiveType="int64" description="The event's number within the session, from 1. It is 0 on a signal, which goes to the connection that sent the command and is never replayed."/>
      <type name="previousSequence" primitiveType="int64" description="The sequence of the session's previous numbered event; 0 for its first event and on a signal."/>
      <type name="session" primitiveType="int32" description="The session that receives the event."/>
      <type name="partition" primitiveType="uint16"/>
      <ref name="flags" type="EventFlags"/>
      <type name="reserved" primitiveType="uint8"/>
    </composite>

    <composite name="clientOrderId" description="A 16-byte id, large enough for a UUID. All zero means no id.">
      <type name="high" primitiveType="int64"/>
      <type name="low" primitiveType="int64"/>
    </composite>

    <composite name="recordHeader" description="The header of a journal record. The command, its events and a checksum follow.">
      <type name="sequence" primitiveType="int64"/>
      <type name="epoch" primitiveType="int64" description="The generation in the upper 16 bits, and the leadership term in the rest."/>
      <type name="timeNs" primitiveType="int64"/>
      <type name="logPosition" primitiveType="int64" description="The position of the newest log message, up to and including this one, whose position the service knows; 0 without a log."/>
      <type name="connection" primitiveType="int64" description="The connection that delivered the command; 0 for the log itself."/>
      <type name="firstExecutionId" primitiveType="int64"/>
      <type name="commandLength" primitiveType="int32"/>
      <type name="eventsLength" primitiveType="int32"/>
      <type name="eventCount" primitiveType="int32"/>
      <type name="reserved" primitiveType="int32"/>
    </composite>

    <composite name="orderLeg" description="One order of an order list.">
      <type name="clientOrderIdHigh" primitiveType="int64"/>
      <type name="clientOrderIdLow" primitiveType="int64"/>
      <type name="price" primitiveType="int64" presence="optional" description="The limit price; null for a market order."/>
      <type name="stopPrice" primitiveType="int64" presence="optional" description="The stop price of a stop or take-profit order; otherwise null."/>
      <type name="quantity" primitiveType="int64"/>
      <ref name="side" type="Side"/>
      <ref name="orderType" type="OrderType"/>
      <ref name="timeInForce" type="TimeInForce"/>
      <ref name="execInst" type="ExecInst"/>
      <type name="reserved" primitiveType="int32"/>
    </composite>

    <composite name="quote" description="A bid and an offer in one instrument. A side with quantity 0 is not quoted.">
      <type name="bidPrice" primitiveType="int64"/>
      <type name="bidQuantity" primitiveType="int64"/>
      <type name="askPrice" primitiveType="int64"/>
      <type name="askQuantity" primitiveType="int64"/>
      <type name="instrument" primitiveType="int32" description="The instrument; 0 ends the list of quotes."/>
      <type name="reserved" primitiveType="int32"/>
    </composite>

    <type name="price" primitiveType="int64"/>
    <type name="optionalPrice" primitiveType="int64" presence="optional"/>
    <type name="quantity" primitiveType="int64"/>
    <type name="optionalQuantity" primitiveType="int64" presence="optional"/>
    <type name="id64" primitiveType="int64"/>
    <type name="id32" primitiveType="int32"/>
    <type name="optionalId32" primitiveType="int32" presence="optional"/>
    <type name="count32" primitiveType="int32"/>
    <type name="count64" primitiveType="int64"/>
    <type name="timeNs" primitiveType="int64"/>
    <type name="hash64" primitiveType="int64"/>
    <type name="templateNumber" primitiveType="uint16"/>
    <type name="words" primitiveType="int64" length="16"/>
    <type name="stepTimes" primitiveType="int64" length="8"/>
    <type name="stepCounts" primitiveType="int32" length="8"/>
    <type name="siteSet" primitiveType="int32" description="A set of sites, with one bit per site id."/>
    <type name="pad8" primitiveType="uint8"/>
    <type name="pad16" primitiveType="uint16"/>
    <type name="pad32" primitiveType="int32"/>

    <enum name="Side" encodingType="uint8" description="The side of an order (FIX tag 54).">
      <validValue name="BUY">1</validValue>
      <validValue name="SELL">2</validValue>
    </enum>
    <enum name="OrderType" encodingType="uint8" description="The type of an order (FIX tag 40).">
      <validValue name="MARKET" description="Trades at the best available prices (MKT-1).">1</validValue>
      <validValue name="LIMIT" description="Trades at its limit price or better (LIM-1).">2</validValue>
      <validValue name="STOP" sinceVersion="2" description="Becomes a market order after a trade at the stop price or worse (STP-1).">3</validValue>
      <validValue name="STOP_LIMIT" sinceVersion="2" description="Becomes a limit order after a trade at the stop price or worse (STP-1).">4</validValue>
      <validValue name="MARKET_IF_TOUCHED" sinceVersion="2" description="A take-profit order that becomes a market order after a trade at the stop price or better (STP-1).">10</validValue>
      <validValue name="LIMIT_IF_TOUCHED" sinceVersion="2" description="A take-profit order that becomes a limit order after a trade at the stop price or better (STP-1).">11</validValue>
      <validValue name="TRAILING_STOP" sinceVersion="2" description="Becomes a market order when the price retreats from its extreme by the trailing distance (TRL-1).">12</validValue>
      <validValue name="TRAILING_STOP_LIMIT" sinceVersion="2" description="Becomes a limit order when the price retreats from its extreme by the trailing distance (TRL-1).">13</validValue>
      <validValue name="PEGGED" sinceVersion="2" description="A limit order whose price is derived from the book (PEG-1).">14</validValue>
    </enum>
    <enum name="TimeInForce" encodingType="uint8" description="How long an order stays live (FIX tag 59).">
      <validValue name="DAY" sinceVersion="2" description="Expires when the instrument closes.">0</validValue>
      <validValue name="GTC" description="Good till cancelled.">1</validValue>
      <validValue name="AT_OPEN" sinceVersion="2" description="Trades in the opening auction or expires.">2</validValue>
      <validValue name="IOC" description="Immediate or cancel: the part that cannot trade immediately expires.">3</validValue>
      <validValue name="FOK" description="Fill or kill: fills completely and immediately, or expires.">4</validValue>
      <validValue name="GTD" sinceVersion="2" description="Expires at its expiry time.">6</validValue>
      <validValue name="AT_CLOSE" sinceVersion="2" description="Trades in the closing auction or expires.">7</validValue>
    </enum>
    <enum name="InstrumentState" encodingType="uint8" description="The trading state of an instrument, similar to FIX tag 340 (STA-1).">
      <validValue name="PRE_OPEN" sinceVersion="2" description="Collects orders without matching them.">1</validValue>
      <validValue name="OPENING_AUCTION" sinceVersion="2" description="An auction that opens trading, or reopens it after a halt or a circuit breaker.">2</validValue>
      <validValue name="CONTINUOUS" description="Continuous trading.">3</validValue>
      <validValue name="HALTED" description="Trading is suspended. Orders can be cancelled or reduced.">4</validValue>
      <validValue name="CANCEL_ONLY" description="Accepts no new orders. Orders can be cancelled or reduced.">5</validValue>
      <validValue name="POST_ONLY" sinceVersion="2" description="Accepts only orders that do not trade on entry.">6</validValue>
      <validValue name="LIMIT_ONLY" sinceVersion="2" description="Continuous trading without market orders.">7</validValue>
      <validValue name="CLOSING_AUCTION" sinceVersion="2" description="An auction that ends the trading day.">8</validValue>
      <validValue name="CLOSED" sinceVersion="2" description="Trading has ended, and day orders have expired.">9</validValue>
    </enum>
    <enum name="Liquidity" encodingType="uint8" description="The role of an order in a trade (FIX tag 851).">
      <validValue name="MAKER" description="The order was resting in the book.">1</validValue>
      <validValue name="TAKER" description="The order was the aggressor.">2</validValue>
      <validValue name="AUCTION" sinceVersion="2" description="The order traded in an auction.">4</validValue>
      <validValue name="OFF_BOOK" description="An extension booked the trade outside the order book (EXT-7). Since logic version 7.">5</validValue>
    </enum>
    <set name="ExecInst" encodingType="uint8" description="Execution instructions (FIX tag 18).">
      <choice name="postOnly" description="The order must not trade on entry (PST-1).">0</choice>
      <choice name="slide" description="A post-only order that would trade is instead priced one tick away from the best opposite price (PST-1).">1</choice>
      <choice name="restAtProtection" description="The remainder rests at the protection price instead of expiring (MKT-2).">2</choice>
      <choice name="special" description="Marks a special order on events. OrderInstructions follows, and OrderDisplayed reports its displayed quantity.">3</choice>
      <choice name="reduceOnly" description="The order can reduce a position but never reverse it (RED-1). Since logic version 4.">4</choice>
      <choice name="follows" description="A pegged order is repriced as the market moves (PEG-2). Since logic version 4.">5</choice>
      <choice name="onMark" description="The mark price triggers the stop (EXT-8). Since logic version 7.">6</choice>
      <choice name="onIndex" description="The index price triggers the stop (EXT-8). Since logic version 7.">7</choice>
    </set>
    <enum name="SelfTradePrevention" encodingType="uint8" description="The action when both orders of a match have the same owner. The taker's mode applies (SMP-1).">
      <validValue name="NONE" description="The orders trade.">0</validValue>
      <validValue name="CANCEL_NEWEST" description="The taker is cancelled.">1</validValue>
      <validValue name="CANCEL_OLDEST" description="The maker is cancelled.">2</validValue>
      <validValue name="CANCEL_BOTH" description="Both orders are cancelled.">3</validValue>
      <validValue name="DECREMENT" description="Both orders are reduced by the quantity that would have traded.">4</validValue>
    </enum>
    <enum name="PegPrice" encodingType="uint8" description="The price that an order is pegged to (FIX tag 1094, PEG-1).">
      <validValue name="MARKET" description="The best opposite price.">4</validValue>
      <validValue name="PRIMARY" description="The best price of the order's own side.">5</validValue>
      <validValue name="MID" sinceVersion="2" description="The midpoint of the best bid and the best offer. Since logic version 4.">2</validValue>
    </enum>
    <enum name="CancelReplaceMode" encodingType="uint8" description="What happens to the new order if the old one cannot be cancelled (REP-1).">
      <validValue name="STOP_ON_FAILURE" description="The new order is rejected for the same reason.">1</validValue>
      <validValue name="ALLOW_FAILURE" description="The new order is still entered.">2</validValue>
    </enum>
    <enum name="CallPrices" encodingType="uint8" description="The candidate prices of an auction (AUC-4).">
      <validValue name="LIMITS" description="The limit prices of the orders.">0</validValue>
      <validValue name="TICKS" description="Every tick between the limit prices, extended to the reference price.">1</validValue>
    </enum>
    <enum name="CallTies" encodingType="uint8" description="The range in which the reference price breaks a tie between auction prices with opposite surpluses (AUC-4).">
      <validValue name="ALL" description="All tied prices.">0</validValue>
      <validValue name="TURN" description="From the highest price with a buy surplus to the lowest with a sell surplus.">1</validValue>
    </enum>
    <composite name="instrumentTerms" description="An instrument's scale (SCL-1), tick table (TCK-1) and auction price options (AUC-4). All zero selects the defaults.">
      <type name="baseMultiplier" primitiveType="int64" description="Units of the base asset are quantity times baseMultiplier, divided by baseDivisor."/>
      <type name="baseDivisor" primitiveType="int64"/>
      <type name="quoteMultiplier" primitiveType="int64" description="Units of the quote asset are price times quantity times quoteMultiplier, divided by quoteDivisor."/>
      <type name="quoteDivisor" primitiveType="int64"/>
      <type name="tickFrom" primitiveType="int64" length="20" description="The price at which each row of the tick table starts, in ascending order."/>
      <type name="tickSize" primitiveType="int64" length="20" description="The tick size of each row; 0 ends the table."/>
      <type name="baseDecimals" primitiveType="uint8" description="The decimals of the base asset's unit, for example 8 for a satoshi."/>
      <type name="quoteDecimals" primitiveType="uint8"/>
      <ref name="callPrices" type="CallPrices"/>
      <ref name="callTies" type="CallTies"/>
      <type name="reserved" primitiveType="int32"/>
    </composite>
    <enum name="Contingency" encodingType="uint8" description="How the orders of a list depend on each other (FIX tag 1385).">
      <validValue name="OCO" description="One cancels the other: the first leg to trade or be triggered cancels the other leg.">1</validValue>
      <validValue name="OTO" description="One triggers the other: the second leg is activated when the first has filled.">2</validValue>
      <validValue name="OTOCO" description="The second and third legs are activated as an OCO pair when the first has filled.">3</validValue>
      <validValue name="BRACKET" description="The other legs are a take-profit and a stop-loss for the filled quantity of the first (TPS-5). Since logic version 8.">4</validValue>
    </enum>
    <enum name="DisconnectPolicy" encodingType="uint8" description="What happens to a session's orders when its connection closes (COD-1).">
      <validValue name="KEEP" description="The orders stay live.">0</validValue>
      <validValue name="CANCEL" description="The orders are cancelled.">1</validValue>
      <validValue name="CANCEL_AFTER_GRACE" description="The orders are cancelled unless the session logs on within its grace period.">2</validValue>
    </enum>
    <enum name="Allocation" encodingType="uint8" description="How a taker's quantity is divided among the orders at one price (ALC-1).">
      <validValue name="FIFO" description="By time priority.">1</validValue>
      <validValue name="PRO_RATA" description="In proportion to the displayed quantities.">2</validValue>
      <validValue name="TOP_PRO_RATA" description="The order that improved the market trades first, and the rest is pro rata. Before logic version 4, the oldest order is first.">3</validValue>
    </enum>
    <set name="OrderLimitOptions" encodingType="uint8" description="Options for an instrument's order size limits and fees (SIZ-2 to SIZ-5, FEE-2).">
      <choice name="minimumsOnMarket">0</choice>
      <choice name="minNotionalOnAmend">1</choice>
      <choice name="closeBelowMinimums">2</choice>
      <choice name="feeWithinAmount">3</choice>
      <choice name="feeInReceivedAsset">4</choice>
    </set>
    <set name="Roles" encodingType="uint8" description="The roles of a session, which determine the commands that it may send.">
      <choice name="trader" description="Whether the session has the TRADER role.">0</choice>
      <choice name="risk" description="Whether the session has the RISK role.">1</choice>
      <choice name="marketOps" description="Whether the session has the MARKET_OPS role.">2</choice>
      <choice name="system" description="Whether the session has the SYSTEM role.">3</choice>
      <choice name="custody" description="Whether the session has the CUSTODY role, which is for a wallet service. It excludes all other roles, so clear 'trader'. Since logic version 7.">4</choice>
      <choice name="withdraw" description="Whether the session has the WITHDRAW role, which may request withdrawals and transfers. Since logic version 7.">5</choice>
      <choice name="enrol" description="Whether the session has the ENROL role, which may create retail customers and manage their keys (ENR-1). It excludes all other roles, so clear 'trader'. Since logic version 7.">6</choice>
      <choice name="prices" description="Whether the session has the PRICES role, which is for a price feed. It excludes all other roles, so clear 'trader'. Since logic version 7.">7</choice>
    </set>
    <set name="EventFlags" encodingType="uint8" description="The flags of an event.">
      <choice name="terminal" description="The event is the single terminal response of a decided command.">0</choice>
      <choice name="lastOfRecord" description="The event is the last of its record.">1</choice>
    </set>
    <enum name="EndReason" encodingType="uint8" description="Why an order ended other than by filling.">
      <validValue name="REQUESTED" description="The owner cancelled the order.">1</validValue>
      <validValue name="MASS_CANCEL" description="A MassCancel matched the order (MAS-1).">2</validValue>
      <validValue name="AMENDED_BELOW_EXECUTED" description="An amend reduced the total to the executed quantity or below (AMD-2).">3</validValue>
      <validValue name="IMMEDIATE_OR_CANCEL" description="The remainder of an IOC order could not trade immediately.">4</validValue>
      <validValue name="FILL_OR_KILL" description="A fill-or-kill order could not fill completely (FOK-1).">5</validValue>
      <validValue name="MARKET_REMAINDER" description="A market order ran out of liquidity, or its amount afforded no lot (MKT-1).">6</validValue>
      <validValue name="DAY_END" sinceVersion="2" description="The order was a day order, and the instrument closed.">7</validValue>
      <validValue name="GOOD_TILL_DATE" sinceVersion="2" description="The order's expiry time passed.">8</validValue>
      <validValue name="MINIMUM_QUANTITY" sinceVersion="2" description="Less than the minimum quantity could trade immediately (MIN-1).">9</validValue>
      <validValue name="SELF_TRADE" sinceVersion="2" description="Self-trade prevention cancelled the order (SMP-1).">10</validValue>
      <validValue name="EXECUTION_BAND" sinceVersion="2" description="The next trade would have been outside the execution band (BND-1).">11</validValue>
      <validValue name="PROTECTION" sinceVersion="2" description="A market order found no more liquidity within its protection price (MKT-2).">12</validValue>
      <validValue name="CIRCUIT_BREAKER" sinceVersion="2" description="The next trade would have tripped the circuit breaker, and the order could not rest (BRK-1).">13</validValue>
      <validValue name="AUCTION_REMAINDER" sinceVersion="2" description="An at-open, at-close or market order was left over after an auction (AUC-2).">14</validValue>
      <validValue name="CONTINGENCY" sinceVersion="2" description="Another leg of the order's list traded, was triggered or ended (OCO-1, OTO-1).">15</validValue>
      <validValue name="DISCONNECTED" sinceVersion="2" description="The session uses cancel on disconnect, and its connection closed (COD-1).">16</validValue>
      <validValue name="DEAD_MANS_SWITCH" sinceVersion="2" description="The session's dead man's switch fired (DMS-1).">17</validValue>
      <validValue name="KILL_SWITCH" sinceVersion="2" description="The order's account was disabled (KIL-1).">18</validValue>
      <validValue name="MARKET_MAKER_PROTECTION" sinceVersion="2" description="The session's protected orders reached their limit of executed quantity (MMP-1, MMP-2).">19</validValue>
      <validValue name="REPLACED" sinceVersion="2" description="A new quote or a CancelReplace replaced the order.">20</validValue>
      <validValue name="INSTRUMENT_CHANGED" sinceVersion="2" description="The order does not fit the instrument's new filters or tick table (INS-1).">21</validValue>
      <validValue name="INSTRUMENT_REMOVED" sinceVersion="2" description="The instrument was removed (INS-1).">22</validValue>
      <validValue name="WRONG_STATE" sinceVersion="2" description="The instrument's state does not allow the activated order, or an activated post-only leg would have traded (STP-3).">23</validValue>
      <validValue name="INSUFFICIENT_BALANCE" sinceVersion="2" description="The order failed a balance or risk check after it was accepted (RSK-2, RSK-4).">24</validValue>
      <validValue name="WOULD_NOT_REDUCE" sinceVersion="2" description="No position is left for the reduce-only order to reduce (RED-1).">25</validValue>
      <validValue name="NO_REFERENCE" sinceVersion="2" description="A repricing peg no longer has a valid price (PEG-2).">26</validValue>
      <validValue name="WORK_LIMIT" sinceVersion="2" description="The order could not start within the work limits of one record (WRK-3).">27</validValue>
      <validValue name="LIQUIDATION" description="The account is being liquidated. Since logic version 7.">28</validValue>
      <validValue name="POSITION_LIMIT" description="The trade would exceed a limit on positions or open interest. Since logic version 7.">29</validValue>
      <validValue name="EXTENSION" description="The instrument's extension cancelled the order, or has failed. Since logic version 7.">30</validValue>
      <validValue name="OUTSIDE_BAND" description="The order kept an auction's price outside the entry band (AUC-5). Since logic version 8.">31</validValue>
      <validValue name="POSITION_CLOSED" description="The position to which the order was tied has ended (TPS-4). Since logic version 8.">32</validValue>
    </enum>
    <enum name="CloseReason" encodingType="uint8" description="Why a connection closed, as the consensus module reports it.">
      <validValue name="UNKNOWN">0</validValue>
      <validValue name="CLIENT_ACTION">1</validValue>
      <validValue name="SERVICE_ACTION">2</validValue>
      <validValue name="TIMEOUT">3</validValue>
    </enum>
    <enum name="Reason" encodingType="uint8" description="Why a command was refused or rejected. SEQ-2 defines the order of the checks.">
      <validValue name="NONE" description="There is no error: the command was accepted.">0</validValue>
      <validValue name="MESSAGE_TOO_SHORT" description="The message is shorter than its header or its block.">1</validValue>
      <validValue name="MESSAGE_TOO_LONG" description="The message is longer than its block or than the engine's limit.">2</validValue>
      <validValue name="UNKNOWN_SCHEMA" description="The schema id is not that of Everbook.">3</validValue>
      <validValue name="UNSUPPORTED_VERSION" description="The engine does not support the message's schema version.">4</validValue>
      <validValue name="UNKNOWN_TEMPLATE" description="The template id is not a command, or the command is not available at the logic version in force.">5</validValue>
      <validValue name="WRONG_PARTITION" description="The command is addressed to another partition.">6</validValue>
      <validValue name="UNKNOWN_SESSION" description="The sending session or the target session is not defined.">10</validValue>
      <validValue name="NOT_LOGGED_ON" description="The session has not logged on over this connection, or has since logged on over another.">11</validValue>
      <validValue name="WRONG_CREDENTIALS" description="The connection belongs to another participant, or its key is not authorised for the session.">12</validValue>
      <validValue name="SEQUENCE_GAP" description="The command number is higher than expected. Resend from the expected number.">13</validValue>
      <validValue name="SEQUENCE_REUSED" description="The command number was already decided for a command with different content.">14</validValue>
      <validValue name="DECIDED_QUERY" description="The command was decided, but is older than the session's window. Query the outcome store for its result.">15</validValue>
      <validValue name="NOT_AUTHORISED" description="The sender's roles do not allow this command or its target.">20</validValue>
      <validValue name="STALE" description="The command was sequenced after its validUntilNs.">21</validValue>
      <validValue name="UNKNOWN_INSTRUMENT" description="The instrument was never defined, or has been removed.">22</validValue>
      <validValue name="WRONG_STATE" description="The instrument's state does not allow the command (STA-1).">23</validValue>
      <validValue name="UNKNOWN_ORDER" description="The instrument has no live order with that id.">24</validValue>
      <validValue name="NOT_OWNER" description="The order belongs to another session.">25</validValue>
      <validValue name="DUPLICATE_CLIENT_ORDER_ID" description="The client order id is already in use in the session (ID-2, ID-3).">26</validValue>
      <validValue name="MISSING_CLIENT_ORDER_ID" description="The client order id or quote id is zero.">27</validValue>
      <validValue name="UNKNOWN_ACCOUNT" sinceVersion="2" description="The account does not exist, belongs to another participant, or is required and missing.">28</validValue>
      <validValue name="ACCOUNT_DISABLED" sinceVersion="2" description="The kill switch has disabled the account (KIL-1).">29</validValue>
      <validValue name="INVALID_FIELD" description="A required field is missing, or a value is outside its valid range.">30</validValue>
      <validValue name="INVALID_COMBINATION" description="The command has fields that exclude each other, such as post-only with IOC.">31</validValue>
      <validValue name="PRICE_OFF_TICK" description="A price is not a multiple of the tick size.">32</validValue>
      <validValue name="QUANTITY_OFF_LOT" description="A quantity is not a multiple of the lot size.">33</validValue>
      <validValue name="PRICE_BELOW_MINIMUM" description="The price or stop price is below the instrument's minimum.">34</validValue>
      <validValue name="PRICE_ABOVE_MAXIMUM" description="The price or stop price is above the instrument's maximum.">35</validValue>
      <validValue name="QUANTITY_BELOW_MINIMUM" description="The quantity is below the instrument's minimum.">36</validValue>
      <validValue name="QUANTITY_ABOVE_MAXIMUM" description="The quantity is above the instrument's maximum.">37</validValue>
      <validValue name="NOTIONAL_OVERFLOW" description="The notional, or the position or balance that would result, does not fit in 63 bits.">38</validValue>
      <validValue name="NOTIONAL_BELOW_MINIMUM" sinceVersion="2" description="The order's value is below the instrument's minNotional.">39</validValue>
      <validValue name="ALREADY_DEFINED" description="The id is already defined, or belonged to a removed instrument.">40</validValue>
      <validValue name="UNKNOWN_PARTICIPANT" description="The participant is not defined.">41</validValue>
      <validValue name="TOO_MANY" description="A capacity limit is reached, such as that of orders, sessions, accounts or instruments (CAP-1).">42</validValue>
      <validValue name="LOGIC_VERSION_UNSUPPORTED" description="At least one member has not reported that it supports the logic version or the policy.">43</validValue>
      <validValue name="UNKNOWN_TRADE" sinceVersion="2" description="The trade does not exist, is already busted, or has left the bust window (BST-1).">44</validValue>
      <validValue name="ILLEGAL_TRANSITION" sinceVersion="2" description="The instrument cannot go from its current state to the requested state (STA-2).">45</validValue>
      <validValue name="NO_LIQUIDITY" description="A market order found the opposite side empty.">50</validValue>
      <validValue name="POST_ONLY_WOULD_TRADE" description="The order would trade on entry, and either the order or the instrument's state is post-only (PST-1).">51</validValue>
      <validValue name="WOULD_TRIGGER" sinceVersion="2" description="The reference price would already trigger the stop (STP-1).">52</validValue>
      <validValue name="PRICE_OUTSIDE_BAND" sinceVersion="2" description="The limit price is outside the entry band (BND-1).">53</validValue>
      <validValue name="THROTTLED" sinceVersion="2" description="The session has reached its rate limit for new orders (THR-1).">54</validValue>
      <validValue name="INSUFFICIENT_BALANCE" sinceVersion="2" description="The available balance does not cover the order or the withdrawal (RSK-1).">55</validValue>
      <validValue name="TOO_MANY_OPEN_ORDERS" sinceVersion="2" description="The account has reached its limit of open orders in the instrument.">56</validValue>
      <validValue name="MARKET_MAKER_PROTECTION" sinceVersion="2" description="Market-maker protection has been triggered. Set or reset it before quoting again (MMP-1, MMP-2).">57</validValue>
      <validValue name="NO_REFERENCE" sinceVersion="2" description="The book has no price from which to derive the order's price (PEG-1).">58</validValue>
      <validValue name="RISK_REFUSED" sinceVersion="2" description="The risk policy refused the command or failed. The built-in policies refuse, for example, an instrument without assets.">59</validValue>
      <validValue name="QUARANTINED" description="The command violated an invariant, and the operators of all sites agreed to skip it.">60</validValue>
      <validValue name="AWAITS_APPROVAL" sinceVersion="2" description="The command requires dual control. It is executed when a second person sends the same command within an hour.">61</validValue>
      <validValue name="UNKNOWN_KEY" sinceVersion="2" description="The participant has no key of that name.">62</validValue>
      <validValue name="WOULD_LOCK_OUT" sinceVersion="2" description="The command would invalidate the sender's own key, or leave too few keys that can define others.">63</validValue>
      <validValue name="WOULD_NOT_REDUCE" sinceVersion="2" description="The account has no position that the reduce-only order could reduce (RED-1).">64</validValue>
      <validValue name="ASSET_UNITS_DIFFER" sinceVersion="2" description="The asset's definition or another instrument uses different units for the asset (SCL-2, AST-1).">65</validValue>
      <validValue name="SCALE_IN_USE" sinceVersion="2" description="The scale cannot change, because the instrument has orders or trades (SCL-1).">66</validValue>
      <validValue name="LOST" sinceVersion="2" description="The command with this number was acknowledged, but was lost together with a majority of the sites.">67</validValue>
      <validValue name="BUSY" sinceVersion="2" description="Earlier work must finish first. Nothing has changed; submit the command again (WRK-2).">68</validValue>
      <validValue name="WORK_LIMIT" sinceVersion="2" description="Checking the order would read more of the book than one record allows (WRK-3).">69</validValue>
      <validValue name="AMOUNT_OVERFLOW" sinceVersion="2" description="The asset's outstanding amount would exceed 2^62, or a balance or position would not fit 63 bits (AST-2).">70</validValue>
      <validValue name="OPEN_POSITIONS" sinceVersion="2" description="An account still has a position in the instrument (RSK-6).">71</validValue>
      <validValue name="ACCOUNT_IN_USE" sinceVersion="2" description="The account has an order, or is a session's default account (ACC-1).">80</validValue>
      <validValue name="ACCOUNT_NOT_EMPTY" sinceVersion="2" description="The account has a balance, a reserve or a position (ACC-1).">81</validValue>
      <validValue name="ACCOUNT_CLOSED" sinceVersion="2" description="An account of the trade has been closed since the trade (ACC-1).">82</validValue>
      <validValue name="UNKNOWN_CHANNEL" sinceVersion="2" description="The channel is not defined (CHN-1).">83</validValue>
      <validValue name="CHANNEL_CLOSED" sinceVersion="2" description="The channel is not open, or another channel has not resumed since a promotion (CHN-3).">84</validValue>
      <validValue name="ENTRY_GAP" sinceVersion="2" description="The entry number or the generation is not the expected one. A ChannelStatus precedes the reject (CHN-2).">85</validValue>
      <validValue name="ID_REUSED" sinceVersion="2" description="The entry number or request id was used before with different content (CHN-2, WDR-1).">86</validValue>
      <validValue name="UNKNOWN_WITHDRAWAL" sinceVersion="2" description="There is no such withdrawal, or the claim is already settled.">87</validValue>
      <validValue name="NOT_HELD" sinceVersion="2" description="The withdrawal has already been committed or has ended (WDR-2, WDR-3).">88</validValue>
      <validValue name="ACCOUNT_OVERDRAWN" sinceVersion="2" description="The account's available balance is negative in some asset (WDR-3).">89</validValue>
      <validValue name="WITHDRAWAL_LIMIT" sinceVersion="2" description="The asset's daily limit would be exceeded, or its withdrawals are suspended (WDR-7).">90</validValue>
      <validValue name="NAME_TAKEN" sinceVersion="2" description="Another object of the same kind has this name (NAM-2).">91</validValue>
      <validValue name="UNKNOWN_CALENDAR" sinceVersion="2" description="There is no such calendar.">92</validValue>
      <validValue name="NO_SPACE" sinceVersion="2" description="A majority of the members is short of disk space. Cancels are still accepted (DSK-1).">95</validValue>
      <validValue name="POSITION_LIMIT" description="The order would exceed a position limit, or the size that its leverage allows. Since logic version 7.">96</validValue>
      <validValue name="UNKNOWN_EXTENSION" description="No active extension has that id and command type (EXT-2). Since logic version 7.">97</validValue>
      <validValue name="EXTENSION_FAILED" description="The extension has failed and has not been activated again (EXT-4). Since logic version 7.">98</validValue>
      <validValue name="WITHDRAWALS_SUSPENDED" description="An extension currently does not let this money leave (EXT-9). Since logic version 7.">99</validValue>
      <validValue name="TOO_MANY_ICEBERG_PARTS" description="The iceberg has more parts than its instrument allows (ICE-3). Since logic version 8.">100</validValue>
      <validValue name="TOO_MANY_PARKED_ORDERS" description="The account has as many parked orders as the instrument allows (STP-5). Since logic version 8.">101</validValue>
    </enum>
    <composite name="feedHeader" description="The first field of a market data message about an instrument.">
      <type name="instrumentSequence" primitiveType="int64" description="The message's number for this instrument and channel, from 1. In a snapshot, every message has the last number that the snapshot includes."/>
      <type name="instrument" primitiveType="int32"/>
      <type name="reserved" primitiveType="int32"/>
    </composite>
    <enum name="FeedChannel" encodingType="uint8" description="The depth of a market data channel. Each channel numbers its own packets and messages.">
      <validValue name="TOP" description="L1: the best bid and offer, and the day's statistics.">1</validValue>
      <validValue name="LEVELS" description="L2: every price level.">2</validValue>
      <validValue name="ORDERS" description="L3: every displayed order.">3</validValue>
    </enum>
    <enum name="StateReason" encodingType="uint8" description="Why an instrument is in its state.">
      <validValue name="NOT_TOLD" sinceVersion="2" description="The event has schema version 1, which carries no reason. An operator's command caused it.">0</validValue>
      <validValue name="DEFINED" description="The instrument has been in this state since it was defined.">1</validValue>
      <validValue name="OPERATOR" description="A MARKET_OPS session changed the state.">2</validValue>
      <validValue name="SCHEDULED" sinceVersion="2" description="A scheduled transition became due (STA-2).">3</validValue>
      <validValue name="CIRCUIT_BREAKER" sinceVersion="2" description="The circuit breaker tripped (BRK-1).">4</validValue>
      <validValue name="STOP_CASCADE" sinceVersion="2" description="A command triggered more stops than maxElections allows (STP-2).">5</validValue>
      <validValue name="BAND" sinceVersion="2" description="The auction price was outside the entry band, so the auction was extended (AUC-1).">6</validValue>
      <validValue name="POLICY" sinceVersion="2" description="A policy failed or an amount overflowed while a trade was being settled (POL-1, AST-3).">7</validValue>
      <validValue name="OUTAGE" sinceVersion="2" description="The instrument is halted until a plan reopens it (REO-1). This corresponds to value 7 of FIX tag 340.">8</validValue>
      <validValue name="REOPENING" sinceVersion="2" description="A reopening plan entered one of its steps (REO-2).">9</validValue>
    </enum>
    <enum name="NameKind" encodingType="uint8" description="The kind of object that has a name (NAM-1).">
      <validValue name="ASSET" description="An asset, such as BTC.">1</validValue>
      <validValue name="INSTRUMENT" description="An instrument, whose name is its symbol, such as BTC/USDT.">2</validValue>
      <validValue name="PARTICIPANT" description="A participant.">3</validValue>
      <validValue name="ACCOUNT" description="An account.">4</validValue>
      <validValue name="CALENDAR" description="A trading calendar.">5</validValue>
    </enum>
    <type name="nameText" primitiveType="char" length="40" characterEncoding="US-ASCII"/>
    <type name="calendarSteps" primitiveType="int32" length="12"/>
    <type name="zoneTransitions" primitiveType="int32" length="32"/>
    <type name="zoneRules" primitiveType="int32" length="10"/>
    <type name="holidayDates" primitiveType="int32" length="112"/>
    <enum name="SettingKey" encodingType="uint8" description="A setting that ChangeSetting changes (SET-1).">
      <validValue name="ORDER_LIMITS" description="An instrument's OrderLimitOptions, as bits.">1</validValue>
      <validValue name="MAX_ICEBERG_PARTS" description="The most parts of an iceberg in an instrument (ICE-3).">2</validValue>
      <validValue name="MAX_PARKED_ORDERS" description="The most parked orders of an account in an instrument (STP-5).">3</validValue>
      <validValue name="MAX_PEGGED_ORDERS" description="The most repricing pegs of an account in an instrument (SHR-1).">4</validValue>
      <validValue name="MAX_LIVE_ORDERS" description="The most live orders of an account in all instruments (SHR-1).">5</validValue>
      <validValue name="MAX_ICEBERG_ORDERS" description="The most icebergs of an account in all instruments (SHR-1).">6</validValue>
      <validValue name="CLOSING_ONLY" description="1 admits only closing orders in an instrument or for an account. 2 exempts an account from that state of instruments (CLO-1).">7</validValue>
    </enum>
    <enum name="Steering" encodingType="uint8" description="An operator's intervention in a reopening plan (REO-3).">
      <validValue name="HOLD" description="Holds the current step until further notice.">1</validValue>
      <validValue name="RESUME" description="Restarts the current step and continues the plan.">2</validValue>
      <validValue name="BACK" description="Returns to the previous step and holds it.">3</validValue>
      <validValue name="NEXT" description="Advances to the next step, regardless of duration and conditions.">4</validValue>
      <validValue name="OUTAGE" description="Halts the instruments as in an outage, and ends the plan.">5</validValue>
    </enum>
    <enum name="DecreeKind" encodingType="uint8" description="The kind of a site's control command.">
      <validValue name="NAME_HEIR" description="Gives the promotion right to the target, if the sender or no site holds it.">1</validValue>
      <validValue name="FORCE_HEIR" description="Gives the promotion right to the target, whichever site holds it.">2</validValue>
      <validValue name="HAND_OVER" description="Ends this generation. The target starts the next with the given members.">3</validValue>
      <validValue name="OVERRIDE" description="Records that an operator let the members start without confirmation from the given standbys, or removed the given sites from the list.">4</validValue>
      <validValue name="OUTAGE" description="Records a cold start of the members, after which instruments wait for a reopening plan.">5</validValue>
    </enum>
    <enum name="StandbyAction" encodingType="uint8" description="The action of an admin request to one site.">
      <validValue name="PROMOTE" description="Starts the next generation after the loss of the quorum.">1</validValue>
      <validValue name="MOVE" description="Takes over from running members in a planned migration.">2</validValue>
      <validValue name="PASS_RIGHT" description="Passes the promotion right to another site.">3</validValue>
      <validValue name="OVERRIDE" description="Starts without confirmation from the standbys.">4</validValue>
      <validValue name="CHANGE_LIST" description="Applies the SiteList that was sent just before.">5</validValue>
    </enum>
    <enum name="PolicyKind" encodingType="uint8" description="The kind of a custom policy.">
      <validValue name="RISK">1</validValue>
      <validValue name="FEES">2</validValue>
      <validValue name="ALLOCATION">3</validValue>
      <validValue name="EXTENSION" description="Since logic version 7.">4</validValue>
    </enum>
    <enum name="Audience" encodingType="uint8" description="Who receives an extension's event (EXT-2).">
      <validValue name="ACCOUNT" description="The sessions of the account, and its participant's drop copy.">1</validValue>
      <validValue name="PUBLIC" description="The operator session and market data.">2</validValue>
      <validValue name="OPERATOR" description="The operator session.">3</validValue>
    </enum>
    <type name="extensionCode" primitiveType="uint16"/>
    <type name="commandValues" primitiveType="int64" length="32"/>
    <type name="adminValues" primitiveType="int64" length="56"/>
    <type name="eventValues" primitiveType="int64" length="12"/>
    <composite name="ancestry" description="The newest generations of a history, oldest first. Each array has one element per generation.">
      <type name="exchangeId" primitiveType="int64" description="The checksum of the first record; 0: not known."/>
      <type name="links" primitiveType="int64" description="The number of array elements in use."/>
      <type name="generation" primitiveType="int32" length="12"/>
      <type name="marks" primitiveType="int32" length="12" description="Bit 0: the generation began with a planned migration. Bit 1: none of its records was kept."/>
      <type name="sequence" primitiveType="int64" length="12" description="The last record that the generation kept from its parent."/>
      <type name="checksum" primitiveType="int64" length="12" description="The checksum of that record."/>
      <type name="promotedNs" primitiveType="int64" length="12" description="The time of its promotion; 0: none, or not known."/>
    </composite>
    <type name="policyName" primitiveType="char" length="32" characterEncoding="US-ASCII" description="A policy's name in the engine's configuration, truncated to 32 characters."/>
    <type name="keyName" primitiveType="char" length="32" characterEncoding="US-ASCII" description="The name of the person or program that holds a key. It consists of letters, digits and . _ @ -, and starts with a letter or digit."/>
    <type name="keyText" primitiveType="char" length="128" characterEncoding="US-ASCII"/>
    <type name="keySessions" primitiveType="int32" length="16"/>
    <type name="explanation" primitiveType="char" length="256" characterEncoding="UTF-8"/>
    <set name="KeyRights" encodingType="uint8" description="What a key is authorised for. The first four bits are roles; a key must have every role of a session to log it on.">
      <choice name="trader">0</choice>
      <choice name="risk">1</choice>
      <choice name="marketOps">2</choice>
      <choice name="system">3</choice>
      <choice name="dropCopy">4</choice>
      <choice name="status">5</choice>
      <choice name="gateway" description="The key can log on the sessions of every participant.">6</choice>
      <choice name="journal" description="The key's connections receive every record instead of events. Since logic version 5.">7</choice>
    </set>
    <type name="bytes32" primitiveType="int64" length="4" description="32 bytes that the engine stores but does not interpret."/>
    <composite name="withdrawalTerms" description="The terms of a withdrawal, which never change.">
      <type name="requestIdHigh" primitiveType="int64" description="The first half of the requester's id; the channel for a refund."/>
      <type name="requestIdLow" primitiveType="int64" description="The second half of that id; the deposit's entry number for a refund."/>
      <type name="amount" primitiveType="int64" description="The amount to pay."/>
      <type name="fee" primitiveType="int64" description="The fee, which is charged in addition to the amount."/>
      <type name="destination" primitiveType="int64" length="4" description="Identifies the recipient; the deposit's reference for a refund."/>
      <type name="account" primitiveType="int32"/>
      <type name="asset" primitiveType="int32"/>
      <type name="channel" primitiveType="int32"/>
      <type name="refund" primitiveType="int32" description="1 for the refund of a refused deposit, otherwise 0."/>
    </composite>
    <enum name="SafetyLevel" encodingType="uint8" description="What makes a record safe (SAF-1).">
      <validValue name="DISK" description="A majority of the members has synced it.">1</validValue>
      <validValue name="STANDBY" description="The designated standby, if there is one, has synced it too.">2</validValue>
    </enum>
    <enum name="ChannelState" encodingType="uint8" description="Whether a channel can commit withdrawals (CHN-3).">
      <validValue name="NEW" description="Its wallet service has not resumed it since it was defined.">1</validValue>
      <validValue name="OPEN" description="It can commit withdrawals.">2</validValue>
      <validValue name="CLOSED" description="Its wallet service has not resumed it since a promotion. No channel can commit.">3</validValue>
      <validValue name="SUSPENDED" description="An operator has taken it out of service.">4</validValue>
    </enum>
    <enum name="WithdrawalState" encodingType="uint8" description="The progress of a withdrawal.">
      <validValue name="HELD" description="The money is set aside, and the withdrawal can be cancelled.">1</validValue>
      <validValue name="COMMITTED" description="It is approved, and waits for the safe mark.">2</validValue>
      <validValue name="RELEASED" description="The wallet service may pay it.">3</validValue>
      <validValue name="CLAIMED" description="The wallet service has stored it for payment.">4</validValue>
      <validValue name="PAID" description="The money has left the exchange.">5</validValue>
      <validValue name="FAILED" description="The wallet service will never pay it.">6</validValue>
      <validValue name="CANCELLED" description="It was cancelled.">7</validValue>
      <validValue name="EXPIRED" description="It expired while it was held.">8</validValue>
    </enum>
    <enum name="EntryResult" encodingType="uint8" description="The effect of an entry of a wallet service's log.">
      <validValue name="BOOKED" description="It had its ordinary effect.">1</validValue>
      <validValue name="SUSPENSE" description="The account is unknown, so the suspense account was used.">2</validValue>
      <validValue name="REFUSED" description="The deposit was not credited, or the reversal concerns such a deposit (DEP-2).">3</validValue>
      <validValue name="RESTATED" description="The claimed withdrawal was not committed in this history (RES-2).">4</validValue>
    </enum>
    <enum name="BalanceChange" encodingType="uint8" description="Why a balance changed outside trading.">
      <validValue name="DEPOSIT" description="A deposit was credited.">1</validValue>
      <validValue name="REVERSAL" description="A deposit was reversed.">2</validValue>
      <validValue name="HOLD" description="Money was set aside for a withdrawal.">3</validValue>
      <validValue name="RETURN" description="Held money is available again.">4</validValue>
      <validValue name="WITHDRAWAL" description="A withdrawal was paid.">5</validValue>
      <validValue name="WITHDRAWAL_FEE" description="The fee of a paid withdrawal was charged or collected.">6</validValue>
      <validValue name="TRANSFER" description="Money moved between two accounts.">7</validValue>
      <validValue name="CORRECTION" description="An operator sent AdjustBalance.">8</validValue>
    </enum>
    <enum name="AuctionStage" encodingType="uint8" description="The stage of the auction that a FeedAuction reports.">
      <validValue name="INDICATIVE" description="The result if the auction ended now.">1</validValue>
      <validValue name="UNCROSSED" description="The final result. The auction's trades follow.">2</validValue>
    </enum>
    <set name="FeedFlags" encodingType="uint8" description="The flags of a market data packet.">
      <choice name="endOfEvent" description="The packet is the last of its record, so the books now reflect that whole record.">0</choice>
    </set>
    <enum name="ExecType" encodingType="uint8" description="The kind of an execution report, similar to FIX tag 150.">
      <validValue name="NEW">1</validValue>
      <validValue name="TRADE">2</validValue>
      <validValue name="AMENDED">3</validValue>
      <validValue name="CANCELLED">4</validValue>
      <validValue name="EXPIRED">5</validValue>
      <validValue name="REJECTED">6</validValue>
      <validValue name="TRIGGERED" sinceVersion="2" description="A stop or a pending leg was activated.">7</validValue>
      <validValue name="PREVENTED" sinceVersion="2" description="Self-trade prevention prevented a match (SMP-1).">8</validValue>
      <validValue name="SETTLED" sinceVersion="2" description="The fee of the trade that was reported before (FEE-1).">9</validValue>
      <validValue name="BUSTED" sinceVersion="2" description="The trade was cancelled (BST-1).">10</validValue>
      <validValue name="CORRECTED" sinceVersion="2" description="The trade's price was corrected (BST-1).">11</validValue>
    </enum>
    <enum name="OutcomeStatus" encodingType="uint8" description="The status of a command or an order, similar to FIX tag 39 (OUT-1).">
      <validValue name="PENDING" description="No record up to the response's sequence has decided the command.">0</validValue>
      <validValue name="NEW" description="The order rests, or the command's order was accepted.">1</validValue>
      <validValue name="PARTIALLY_FILLED">2</validValue>
      <validValue name="FILLED">3</validValue>
      <validValue name="CANCELLED">4</validValue>
      <validValue name="EXPIRED">5</validValue>
      <validValue name="PREVENTED" description="Self-trade prevention decremented the order's open quantity to zero.">6</validValue>
      <validValue name="TRIGGERED" description="The stop or pending leg was activated, and has not traded.">7</validValue>
      <validValue name="AMENDED" description="The command was an accepted amend. An order never has this status.">8</validValue>
      <validValue name="REJECTED">9</validValue>
      <validValue name="NEVER_SEQUENCED" description="A later logon replaced the one under which the command was sent. The command was not decided and never will be.">10</validValue>
      <validValue name="DONE" description="A command that concerns no single order was accepted.">11</validValue>
    </enum>
    <enum name="QueryResult" encodingType="uint8" description="The result of a query to the outcome store.">
      <validValue name="ANSWERED" description="The query succeeded.">1</validValue>
      <validValue name="LAGGING" description="The store has not reached the required sequence. The response gives the sequence that it has reached.">2</validValue>
      <validValue name="UNKNOWN" description="The session, order or trade does not exist up to the response's sequence, is no longer retained, or it or its owner does not appear in the store's records.">3</validValue>
      <validValue name="FORGOTTEN" description="The command was decided, but is no longer retained or precedes the store's first record.">4</validValue>
      <validValue name="NOT_AUTHORISED" description="The requested item belongs to another participant.">5</validValue>
      <validValue name="INVALID" description="The message is not a valid query.">6</validValue>
    </enum>
  </types>

  <!-- Commands -->
  <sbe:message name="Logon" id="1" semanticType="ANY" description="Binds a session to the connection on which the command arrives. It is unnumbered.">
    <?everbook logicVersion=1 unnumbered name.reserved2=generation?>
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="TestRequest" id="2" semanticType="ANY" description="Requests the session's latest command and event numbers. It is unnumbered.">
    <?everbook logicVersion=1 unnumbered?>
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="NewOrder" id="10" semanticType="TRADER" description="Enters a plain limit or market order (LIM-1, MKT-1).">
    <?everbook logicVersion=1 customers?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="clientOrderId" id="2" type="clientOrderId"/>
    <field name="price" id="3" type="optionalPrice" description="The limit price; null for a market order."/>
    <field name="quantity" id="4" type="quantity"/>
    <field name="side" id="5" type="Side"/>
    <field name="orderType" id="6" type="OrderType"/>
    <field name="timeInForce" id="7" type="TimeInForce"/>
    <field name="execInst" id="8" type="ExecInst"/>
    <field name="account" id="9" type="id32" description="The account; 0 for the session's default. Reserved in schema version 1."/>
  </sbe:message>
  <sbe:message name="CancelOrder" id="11" semanticType="TRADER" description="Cancels one order, identified by its order id or client order id.">
    <?everbook logicVersion=1 customers?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="orderId" id="2" type="id64" description="The order's id; 0 to identify it by clientOrderId."/>
    <field name="clientOrderId" id="3" type="clientOrderId"/>
  </sbe:message>
  <sbe:message name="AmendOrder" id="12" semanticType="TRADER" description="Changes an order's price, total quantity or client order id (AMD-1, AMD-2).">
    <?everbook logicVersion=1 customers?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="orderId" id="2" type="id64" description="The order's id; 0 to identify it by clientOrderId."/>
    <field name="clientOrderId" id="3" type="clientOrderId"/>
    <field name="newClientOrderId" id="4" type="clientOrderId" description="The new client order id; all zero keeps the current one."/>
    <field name="price" id="5" type="optionalPrice" description="The new limit price; null keeps the current one."/>
    <field name="quantity" id="6" type="optionalQuantity" description="The new total, including the executed quantity; null keeps the current one."/>
  </sbe:message>
  <sbe:message name="MassCancel" id="13" semanticType="TRADER RISK MARKET_OPS SYSTEM" description="Cancels up to 10,000 of a session's orders. Instrument 0 selects all instruments (MAS-1).">
    <?everbook logicVersion=1 customers?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="targetSession" id="2" type="id32" description="The session whose orders are cancelled; 0 for the sender. Another session of the participant needs RISK, and any other needs MARKET_OPS or SYSTEM."/>
    <field name="side" id="3" type="Side" presence="optional" description="The side to cancel; null for both."/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
    <field name="account" id="6" type="id32" sinceVersion="2" description="The account to cancel; 0 or absent for all."/>
    <field name="pad3" id="7" type="pad32" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="NewSpecialOrder" id="14" semanticType="TRADER" sinceVersion="2" description="Enters an order with terms that NewOrder lacks, such as a stop price, a peg, a display quantity or an expiry.">
    <?everbook logicVersion=1 name.pad1=tie customers?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="clientOrderId" id="2" type="clientOrderId"/>
    <field name="price" id="3" type="optionalPrice" description="The limit price; null for a type without one. Since logic version 4, it is also the optional limit of a pegged order."/>
    <field name="quantity" id="4" type="optionalQuantity" description="The quantity; null if quoteAmount is given, or if the order is for the whole position."/>
    <field name="quoteAmount" id="5" type="optionalQuantity" description="The most that a market order spends or receives, in units of the quote asset; otherwise null (MKT-3)."/>
    <field name="stopPrice" id="6" type="optionalPrice" description="The trigger price of a stop or take-profit order. For a trailing stop it is the activation price, and null starts tracking immediately."/>
    <field name="displayQuantity" id="7" type="optionalQuantity" description="The peak size of an iceberg (ICE-1). 0 hides the order (HID-1), and null displays all of it."/>
    <field name="minQuantity" id="8" type="quantity" description="The least quantity that must trade on entry; 0 for no minimum (MIN-1)."/>
    <field name="expireTimeNs" id="9" type="timeNs" description="The last time at which a GTD order can trade; otherwise 0."/>
    <field name="protection" id="10" type="optionalPrice" description="How far from the best opposite price or the trigger price a market order may trade. If null, only the execution band applies (MKT-2)."/>
    <field name="pegOffset" id="11" type="count64" description="The offset that is added to the peg price (PEG-1)."/>
    <field name="trailing" id="12" type="count32" description="The distance of a trailing stop, from 1 to 9,999 basis points; otherwise 0 (TRL-1)."/>
    <field name="account" id="13" type="id32" description="The account; 0 for the session's default."/>
    <field name="side" id="14" type="Side"/>
    <field name="orderType" id="15" type="OrderType"/>
    <field name="timeInForce" id="16" type="TimeInForce"/>
    <field name="execInst" id="17" type="ExecInst"/>
    <field name="selfTradePrevention" id="18" type="SelfTradePrevention" presence="optional" description="The order's mode; null for the session's mode."/>
    <field name="pegPrice" id="19" type="PegPrice" presence="optional" description="The peg of a pegged order; otherwise null."/>
    <field name="pad1" id="20" type="pad16" description="The tie to the account's position: 0 for none, 1 for a quantity, 2 for the whole position (TPS-1, TPS-2). Since logic version 8. Set execInst.special with a tie, so that earlier versions reject the order. The field was padding in an earlier release and keeps that name."/>
  </sbe:message>
  <sbe:message name="NewOrderList" id="15" semanticType="TRADER" sinceVersion="2" description="Enters two or three linked orders in one instrument (OCO-1, OTO-1, TPS-5).">
    <?everbook logicVersion=1 customers?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="contingency" id="2" type="Contingency"/>
    <field name="pad1" id="3" type="pad8"/>
    <field name="pad2" id="4" type="pad16"/>
    <field name="account" id="5" type="id32" description="The account; 0 for the session's default."/>
    <field name="leg1" id="6" type="orderLeg" description="OCO: a limit order. OTO, OTOCO, BRACKET: the working order."/>
    <field name="leg2" id="7" type="orderLeg" description="OCO: the stop. OTO: the pending order. OTOCO: the pending limit order. BRACKET: the take-profit, or the only exit."/>
    <field name="leg3" id="8" type="orderLeg" description="OTOCO: the pending stop. BRACKET with two exits: the stop-loss. Otherwise all zero."/>
  </sbe:message>
  <sbe:message name="AmendSpecialOrder" id="16" semanticType="TRADER" sinceVersion="2" description="Amends an order, including its stop price, type, display quantity, time in force or expiry (AMD-1).">
    <?everbook logicVersion=1 customers?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="orderId" id="2" type="id64" description="The order's id; 0 to identify it by clientOrderId."/>
    <field name="clientOrderId" id="3" type="clientOrderId"/>
    <field name="newClientOrderId" id="4" type="clientOrderId" description="The new client order id; all zero keeps the current one."/>
    <field name="price" id="5" type="optionalPrice" description="The new limit price. In this and all following fields, null keeps the current value."/>
    <field name="quantity" id="6" type="optionalQuantity"/>
    <field name="stopPrice" id="7" type="optionalPrice"/>
    <field name="displayQuantity" id="8" type="optionalQuantity"/>
    <field name="expireTimeNs" id="9" type="optionalQuantity"/>
    <field name="orderType" id="10" type="OrderType" presence="optional"/>
    <field name="timeInForce" id="11" type="TimeInForce" presence="optional"/>
    <field name="pad1" id="12" type="pad16"/>
    <field name="pad2" id="13" type="pad32"/>
  </sbe:message>
  <sbe:message name="MassQuote" id="17" semanticType="TRADER" sinceVersion="2" description="Replaces the session's bid and offer in up to eight instruments (MMP-1).">
    <?everbook logicVersion=1 customers?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="quoteId" id="2" type="id64" description="The high half of the quotes' client order ids. The low half is twice the instrument id for a bid, and one more for an offer."/>
    <field name="account" id="3" type="id32" description="The account; 0 for the session's default."/>
    <field name="pad1" id="4" type="pad32"/>
    <field name="quote1" id="5" type="quote"/>
    <field name="quote2" id="6" type="quote"/>
    <field name="quote3" id="7" type="quote"/>
    <field name="quote4" id="8" type="quote"/>
    <field name="quote5" id="9" type="quote"/>
    <field name="quote6" id="10" type="quote"/>
    <field name="quote7" id="11" type="quote"/>
    <field name="quote8" id="12" type="quote"/>
  </sbe:message>
  <sbe:message name="SetDeadMansSwitch" id="18" semanticType="TRADER" sinceVersion="2" description="Starts, restarts or clears a countdown after which all of the session's orders are cancelled (DMS-1).">
    <?everbook logicVersion=1 generateClass response=DeadMansSwitchSet?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="timeoutNs" id="2" type="count64" description="The timeout in nanoseconds of engine time, measured from this command; 0 clears the switch."/>
  </sbe:message>
  <sbe:message name="SetMarketMakerProtection" id="19" semanticType="TRADER" sinceVersion="2" description="Limits the quantity that the session's quotes may trade in an instrument, and resets a triggered protection (MMP-1).">
    <?everbook logicVersion=1 customers?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="windowNs" id="2" type="count64" description="The length of the rolling window."/>
    <field name="quantityLimit" id="3" type="quantity" description="The executed quantity within the window that triggers the protection; 0 for no protection."/>
  </sbe:message>
  <sbe:message name="DefineParticipant" id="20" semanticType="SYSTEM" description="Creates a participant, which is a firm that owns sessions and accounts.">
    <?everbook logicVersion=1 generateClass response=ParticipantDefined?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="participant" id="2" type="id32" description="The id of the new participant, above 0."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="DefineSession" id="21" semanticType="SYSTEM" description="Creates a session for a participant, with its roles.">
    <?everbook logicVersion=1 generateClass response=SessionDefined default.window=64 default.trader=true?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="newSession" id="2" type="id32" description="The id of the new session, above 0."/>
    <field name="participant" id="3" type="id32" description="The owning participant, which must be defined."/>
    <field name="window" id="4" type="count32" description="The number of decided commands that are remembered in order to detect duplicates, which is also the in-flight limit. It is a power of two from 1 to 4,096."/>
    <field name="roles" id="5" type="Roles"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
  </sbe:message>
  <sbe:message name="DefineInstrument" id="22" semanticType="MARKET_OPS" description="Creates the instrument named in the header, with its filters and initial state (INS-1).">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="tickSize" id="2" type="price"/>
    <field name="lotSize" id="3" type="quantity"/>
    <field name="minPrice" id="4" type="price"/>
    <field name="maxPrice" id="5" type="price"/>
    <field name="minQuantity" id="6" type="quantity"/>
    <field name="maxQuantity" id="7" type="quantity"/>
    <field name="state" id="8" type="InstrumentState"/>
    <field name="pad1" id="9" type="pad8"/>
    <field name="pad2" id="10" type="pad16"/>
    <field name="pad3" id="11" type="pad32"/>
  </sbe:message>
  <sbe:message name="ChangeInstrumentState" id="23" semanticType="MARKET_OPS" description="Moves an instrument to another trading state (STA-2).">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="state" id="2" type="InstrumentState"/>
    <field name="pad1" id="3" type="pad8"/>
    <field name="pad2" id="4" type="pad16"/>
    <field name="pad3" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="ChangeLogicVersion" id="24" semanticType="MARKET_OPS SYSTEM" description="Raises the version of the matching rules by one, from the next command on. It is rejected with INVALID_FIELD for any other version, and with LOGIC_VERSION_UNSUPPORTED until every member has reported support. From logic version 7, a request for a version from 2 to the current one succeeds without effect, and its response states the current version.">
    <?everbook logicVersion=1 generateClass response=LogicVersionChanged?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="logicVersion" id="2" type="count32" description="The new logic version, which is the current one plus one (design rule 20)."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="ChangeInstrument" id="25" semanticType="MARKET_OPS" sinceVersion="2" description="Replaces an instrument's tick size, lot size and ranges, and cancels the orders that no longer fit (INS-1).">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="tickSize" id="2" type="price"/>
    <field name="lotSize" id="3" type="quantity"/>
    <field name="minPrice" id="4" type="price"/>
    <field name="maxPrice" id="5" type="price"/>
    <field name="minQuantity" id="6" type="quantity"/>
    <field name="maxQuantity" id="7" type="quantity"/>
  </sbe:message>
  <sbe:message name="ChangeInstrumentRules" id="26" semanticType="MARKET_OPS" sinceVersion="2" description="Replaces an instrument's bands, circuit breaker, auction timing, order limits, allocation method and assets.">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="staticPrice" id="2" type="optionalPrice" description="The reference price before the first trade; null for none (BND-1)."/>
    <field name="minNotional" id="3" type="quantity" description="The smallest order value; 0 for no minimum."/>
    <field name="breakerBucketNs" id="4" type="count64" description="The length of one bucket of the circuit breaker's window (BRK-1)."/>
    <field name="callNs" id="5" type="count64" description="The duration of an auction that the engine starts or extends; 0 means 30 s (AUC-6)."/>
    <field name="indicativeIntervalNs" id="6" type="count64" description="The interval between an auction's indicative prices; 0 for none (AUC-3)."/>
    <field name="minAllocation" id="7" type="quantity" description="The smallest pro rata share (ALC-2)."/>
    <field name="entryBand" id="8" type="count32" description="The band in basis points; 0 for none (BND-1)."/>
    <field name="executionBand" id="9" type="count32" description="The band in basis points; 0 for none (BND-1)."/>
    <field name="breakerBand" id="10" type="count32" description="The circuit breaker's band in basis points; 0 for no breaker (BRK-1)."/>
    <field name="breakerBuckets" id="11" type="count32" description="The number of buckets in the breaker's window, from 1 to 16 (BRK-1)."/>
    <field name="maxOpenOrders" id="12" type="count32" description="The maximum number of live orders per account; 0 for no limit."/>
    <field name="maxElections" id="13" type="count32" description="The maximum number of stops that one order may trigger; 0 means no limit (STP-2)."/>
    <field name="baseAsset" id="14" type="id32" description="The asset that is traded (RSK-1)."/>
    <field name="quoteAsset" id="15" type="id32" description="The asset that is paid (RSK-1)."/>
    <field name="allocation" id="16" type="Allocation"/>
    <field name="pad1" id="17" type="pad8"/>
    <field name="pad2" id="18" type="pad16"/>
    <field name="pad3" id="19" type="pad32"/>
  </sbe:message>
  <sbe:message name="RemoveInstrument" id="27" semanticType="MARKET_OPS" sinceVersion="2" description="Removes an instrument and cancels its orders. Its id cannot be used again (INS-1).">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="ScheduleInstrumentState" id="28" semanticType="MARKET_OPS" sinceVersion="2" description="Schedules an instrument's next state transition, replacing any earlier schedule (STA-2).">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="atNs" id="2" type="timeNs" description="The engine time of the transition; 0 clears the schedule."/>
    <field name="state" id="3" type="InstrumentState"/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
    <field name="pad3" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="ConnectionOpened" id="30" semanticType="LOG" description="Records that a client has connected and authenticated.">
    <?everbook logicVersion=1 name.pad1=key?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="connection" id="2" type="id64"/>
    <field name="participant" id="3" type="id32" description="The participant as which the connection authenticated."/>
    <field name="pad1" id="4" type="pad32" description="The number of the key used; 0 for credentials from the configuration. The field was padding in the first release and keeps that name."/>
  </sbe:message>
  <sbe:message name="ConnectionClosed" id="31" semanticType="LOG" description="Records that a connection has closed, which logs off its sessions (COD-1).">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="connection" id="2" type="id64"/>
    <field name="reason" id="3" type="CloseReason"/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
    <field name="pad3" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="TermStarted" id="32" semanticType="LOG" description="Records the start of a leadership term.">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="epoch" id="2" type="id64"/>
    <field name="leader" id="3" type="id32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>

  <sbe:message name="SiteReport" id="33" semanticType="SITE" description="Records a site's checksums and supported logic version, for the other sites to compare. It is unnumbered, and has no event unless it selects the logic version of a new exchange.">
    <?everbook logicVersion=1 name.pad1=policyHash name.reserved2=initialLogicVersion?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="reportedSequence" id="2" type="id64"/>
    <field name="chain" id="3" type="hash64" description="The checksum of the record at the reported sequence (design rule 11)."/>
    <field name="hashedSequence" id="4" type="id64" description="The sequence of the site's newest snapshot; 0 if there is none."/>
    <field name="fullHash" id="5" type="hash64" description="The hash of the engine's state at hashedSequence."/>
    <field name="member" id="6" type="id32"/>
    <field name="members" id="7" type="count32" description="How many sites vote."/>
    <field name="maxLogicVersion" id="8" type="count32" description="The newest logic version that the site's build supports."/>
    <field name="pad1" id="9" type="pad32" description="The hash of one of the site's registered policies, reported in rotation; 0 if it has none. The field was padding in the first release and keeps that name."/>
  </sbe:message>
  <sbe:message name="LeaderMove" id="34" semanticType="SITE" description="Records one step of a switchover. It is unnumbered, changes no engine state and has no event.">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="moveId" id="2" type="id64" description="The id that all steps of one switchover share."/>
    <field name="target" id="3" type="id32" description="The member that is to lead."/>
    <field name="step" id="4" type="count32" description="1: requested. 2: started, and sessions are asked to pause. 3: all sites start the election."/>
  </sbe:message>

  <sbe:message name="TimeAdvanced" id="35" semanticType="LOG" sinceVersion="2" description="Advances engine time so that due work runs when no other command arrives (SEQ-1).">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="DefineAccount" id="40" semanticType="RISK SYSTEM" sinceVersion="2" description="Creates an account for a participant. RISK can do so only for its own participant.">
    <?everbook logicVersion=1 generateClass response=AccountDefined?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="account" id="2" type="id32" description="The id of the new account, above 0."/>
    <field name="participant" id="3" type="id32" description="The owning participant, which must be defined."/>
    <field name="tradeGroup" id="4" type="id32" description="The group of accounts that self-trade prevention treats as one owner; 0 for no group (SMP-1)."/>
    <field name="pad1" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="ChangeAccount" id="41" semanticType="RISK SYSTEM" sinceVersion="2" description="Disables an account and cancels its orders, or enables it again (KIL-1). The cancellations precede the response. RISK can change only the accounts of its own participant, and from logic version 2 it cannot enable one that SYSTEM has disabled.">
    <?everbook logicVersion=1 generateClass response=AccountChanged default.enabled=true?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="account" id="2" type="id32" description="The account id, above 0."/>
    <field name="enabled" id="3" type="pad8" description="1 if the account may trade, otherwise 0. Disabling it cancels its orders and rejects new ones."/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
  </sbe:message>
  <sbe:message name="ChangeSession" id="42" semanticType="RISK SYSTEM" sinceVersion="2" description="Replaces a session's default account, throttle, self-trade prevention mode and disconnect policy.">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="targetSession" id="2" type="id32"/>
    <field name="account" id="3" type="id32" description="The default account for orders; 0 for none."/>
    <field name="graceNs" id="4" type="count64" description="The grace period after a disconnect (COD-1)."/>
    <field name="throttleWindowNs" id="5" type="count64" description="The length of the throttle's window (THR-1)."/>
    <field name="throttleLimit" id="6" type="count32" description="The maximum number of new orders within the window; 0 for no limit (THR-1)."/>
    <field name="selfTradePrevention" id="7" type="SelfTradePrevention"/>
    <field name="disconnectPolicy" id="8" type="DisconnectPolicy"/>
    <field name="pad1" id="9" type="pad16"/>
  </sbe:message>
  <sbe:message name="AdjustBalance" id="43" semanticType="RISK SYSTEM" sinceVersion="2" description="Corrects an account's balance (TRF-2).">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="account" id="2" type="id32"/>
    <field name="asset" id="3" type="id32"/>
    <field name="amount" id="4" type="count64" description="Positive for a deposit, negative for a withdrawal."/>
  </sbe:message>
  <sbe:message name="SetFees" id="44" semanticType="MARKET_OPS RISK" sinceVersion="2" description="Sets maker and taker fee rates. Instrument 0 sets the default for instruments without their own rates (FEE-1).">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="account" id="2" type="id32" description="The account; 0 sets the default for accounts without their own rates."/>
    <field name="makerRate" id="3" type="count32" description="The rate in millionths of the notional. A negative rate is a rebate."/>
    <field name="takerRate" id="4" type="count32"/>
    <field name="pad1" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="BustTrade" id="45" semanticType="MARKET_OPS" sinceVersion="2" description="Cancels a trade or corrects its price (BST-1).">
    <?everbook logicVersion=1?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="tradeId" id="2" type="id64"/>
    <field name="price" id="3" type="optionalPrice" description="The corrected price; null cancels the trade."/>
  </sbe:message>
  <sbe:message name="ChangePolicy" id="47" semanticType="MARKET_OPS SYSTEM" sinceVersion="2" description="Switches to another registered risk, fee or allocation policy from the next command on (POL-1).">
    <?everbook logicVersion=2?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="name" id="2" type="policyName"/>
    <field name="policy" id="3" type="PolicyKind"/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
    <field name="pad3" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="DefineKey" id="48" semanticType="SYSTEM ENROL" sinceVersion="2" description="Adds a key to a participant, or replaces its key of the same name.">
    <?everbook logicVersion=3 replicated name.pad1=furtherRights?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="name" id="2" type="keyName"/>
    <field name="proof" id="3" type="keyText" description="ed25519:PUBLIC, or pbkdf2:ITERATIONS:SALT:HASH; bytes in hexadecimal."/>
    <field name="networks" id="4" type="keyText" description="The allowed source addresses, as a comma-separated list of ADDRESS or ADDRESS/BITS; empty for any."/>
    <field name="sessions" id="5" type="keySessions" description="The sessions that the key may log on; all zero for every session."/>
    <field name="expireTimeNs" id="6" type="timeNs" description="The time from which the key is invalid; 0 for no expiry."/>
    <field name="participant" id="7" type="id32"/>
    <field name="rights" id="8" type="KeyRights"/>
    <field name="pad1" id="9" type="pad8" description="Further rights since logic version 7: bit 0 is CUSTODY, and bit 1 is WITHDRAW. The field was padding in an earlier release and keeps that name."/>
    <field name="pad2" id="10" type="pad16"/>
  </sbe:message>
  <sbe:message name="RevokeKey" id="49" semanticType="SYSTEM ENROL" sinceVersion="2" description="Revokes a key and closes its connections.">
    <?everbook logicVersion=3 replicated?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="name" id="2" type="keyName" description="The key's name. The name 'auth' selects the participant's credentials in the sites' configuration."/>
    <field name="participant" id="3" type="id32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="LogOutParticipant" id="50" semanticType="MARKET_OPS SYSTEM" sinceVersion="2" description="Closes a participant's connections, except that of the sender. Its keys remain valid, so it can log on again.">
    <?everbook logicVersion=3 replicated generateClass response=CommandAccepted?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="participant" id="2" type="id32" description="The participant id."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="SetQuota" id="51" semanticType="SYSTEM" sinceVersion="2" description="Replaces a participant's limits on connections, message rate and query rate. The operator has no quota.">
    <?everbook logicVersion=3 replicated generateClass response=CommandAccepted?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="participant" id="2" type="id32" description="The participant id."/>
    <field name="connections" id="3" type="count32" description="The maximum number of concurrent connections; 0 for no limit. Further connections are refused."/>
    <field name="messages" id="4" type="count32" description="The maximum number of commands per second on all of the participant's connections; 0 for no limit. A connection that exceeds it is closed."/>
    <field name="questions" id="5" type="count32" description="The maximum number of requests to a site per second; 0 for no limit. Requests for missed events, outcomes and drop copies are counted separately, and those above the limit receive no response."/>
  </sbe:message>
  <sbe:message name="RequireApproval" id="52" semanticType="SYSTEM" sinceVersion="2" description="Turns dual control on or off for a type of MARKET_OPS or SYSTEM command. Such a command first receives AWAITS_APPROVAL, and is executed when the holder of a key with another name sends it too within an hour. While any command is under dual control, so are RequireApproval and DefineKey.">
    <?everbook logicVersion=3 replicated generateClass response=CommandAccepted default.required=true?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="commandTemplate" id="2" type="templateNumber" description="The template id of the type of command, which must be MassCancel or a command that a TRADER may not send."/>
    <field name="required" id="3" type="pad8" description="1 if a second person must approve the command, otherwise 0."/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="Explain" id="53" semanticType="RISK MARKET_OPS SYSTEM" sinceVersion="2" description="Records the reason for the session's following commands on this connection, for the audit trail. It changes no state.">
    <?everbook logicVersion=3 replicated?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="text" id="2" type="explanation"/>
  </sbe:message>
  <sbe:message name="MoveLeader" id="54" semanticType="SYSTEM" sinceVersion="2" description="Requests a switchover to another member, and changes no engine state. The leader hands over only if the target can take over immediately.">
    <?everbook logicVersion=3 replicated generateClass response=CommandAccepted?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="target" id="2" type="id32" description="The id of the member that is to lead."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="CancelReplace" id="55" semanticType="TRADER" sinceVersion="2" description="Cancels an order and enters a new one with the fields of a NewSpecialOrder (REP-1).">
    <?everbook logicVersion=4 name.pad1=tie customers?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="clientOrderId" id="2" type="clientOrderId"/>
    <field name="price" id="3" type="optionalPrice"/>
    <field name="quantity" id="4" type="optionalQuantity"/>
    <field name="quoteAmount" id="5" type="optionalQuantity"/>
    <field name="stopPrice" id="6" type="optionalPrice"/>
    <field name="displayQuantity" id="7" type="optionalQuantity"/>
    <field name="minQuantity" id="8" type="quantity"/>
    <field name="expireTimeNs" id="9" type="timeNs"/>
    <field name="protection" id="10" type="optionalPrice"/>
    <field name="pegOffset" id="11" type="count64"/>
    <field name="trailing" id="12" type="count32"/>
    <field name="account" id="13" type="id32"/>
    <field name="side" id="14" type="Side"/>
    <field name="orderType" id="15" type="OrderType"/>
    <field name="timeInForce" id="16" type="TimeInForce"/>
    <field name="execInst" id="17" type="ExecInst"/>
    <field name="selfTradePrevention" id="18" type="SelfTradePrevention" presence="optional"/>
    <field name="pegPrice" id="19" type="PegPrice" presence="optional"/>
    <field name="pad1" id="20" type="pad16" description="The tie to the account's position, as in NewSpecialOrder."/>
    <field name="origOrderId" id="21" type="id64" description="The id of the order to cancel; 0 to identify it by origClientOrderId."/>
    <field name="origClientOrderId" id="22" type="clientOrderId"/>
    <field name="mode" id="23" type="CancelReplaceMode"/>
    <field name="pad2" id="24" type="pad8"/>
    <field name="pad3" id="25" type="pad16"/>
    <field name="pad4" id="26" type="pad32"/>
  </sbe:message>
  <sbe:message name="SetClientIdWindow" id="56" semanticType="TRADER" sinceVersion="2" description="Sets how many of the session's closed orders keep their client order ids in use, so that a resent order does not trade twice (ID-3). The duplicate receives OrderRepeated, and then CommandRejected with DUPLICATE_CLIENT_ORDER_ID. A session starts without a window, or with one of 1,024 orders if a gateway's key logs it on before its first command.">
    <?everbook logicVersion=4 generateClass response=CommandAccepted?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="orders" id="2" type="count32" description="The number of closed orders, up to 16,384. With 0, an id can be reused as soon as its order is closed. If the window shrinks, the newest ids are kept."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="ChangeInstrumentTerms" id="57" semanticType="MARKET_OPS" sinceVersion="2" description="Replaces an instrument's scale, tick table and auction price options, and cancels orders that are off the new ticks.">
    <?everbook logicVersion=4?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="terms" id="2" type="instrumentTerms"/>
  </sbe:message>
  <sbe:message name="GenerationStarted" id="58" semanticType="LOG" sinceVersion="2" description="Is the first record after a promotion or a planned migration. The log can write it at every logic version.">
    <?everbook logicVersion=4?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="generation" id="2" type="id32"/>
    <field name="members" id="3" type="siteSet"/>
    <field name="planned" id="4" type="count32" description="1: nothing was lost."/>
    <field name="outage" id="5" type="count32" description="1: instruments halt (REO-1)."/>
    <field name="person" id="6" type="keyName" description="The name of the requester's key; empty if the request used the cluster secret."/>
    <field name="text" id="7" type="explanation"/>
  </sbe:message>
  <sbe:message name="SiteDecree" id="59" semanticType="SITE" sinceVersion="2" description="Records a site's control decision, such as passing the promotion right. It is unnumbered and has no response.">
    <?everbook logicVersion=4?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="namedAt" id="2" type="id64" description="The sequence at which the designated standby was named, as far as the sender knows."/>
    <field name="generation" id="3" type="id32" description="The sender's generation. A command from another generation is ignored."/>
    <field name="site" id="4" type="id32" description="The sender."/>
    <field name="target" id="5" type="id32"/>
    <field name="members" id="6" type="siteSet"/>
    <field name="kind" id="7" type="DecreeKind"/>
    <field name="pad1" id="8" type="pad8"/>
    <field name="pad2" id="9" type="pad16"/>
    <field name="pad3" id="10" type="pad32"/>
    <field name="person" id="11" type="keyName" description="The name of the requester's key; empty if the request used the cluster secret."/>
    <field name="text" id="12" type="explanation"/>
  </sbe:message>
  <sbe:message name="Reopen" id="60" semanticType="MARKET_OPS" sinceVersion="2" description="Starts a reopening plan for a range of instruments that begins with the one in the header (REO-2).">
    <?everbook logicVersion=4?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="lastInstrument" id="2" type="id32" description="The end of the range. 0 selects only the header's instrument, or all instruments if that is also 0."/>
    <field name="steps" id="3" type="count32" description="The number of steps, from 1 to 8."/>
    <field name="durationsNs" id="4" type="stepTimes" description="The minimum duration of each step; 0 waits for an operator. The last step does not end."/>
    <field name="states" id="5" type="stepCounts" description="Values of InstrumentState."/>
    <field name="participants" id="6" type="stepCounts" description="The number of participants that must be logged on before each step ends."/>
    <field name="bands" id="7" type="stepCounts" description="For each step, the largest distance of the auction price from the last price, in basis points; 0 for no limit."/>
  </sbe:message>
  <sbe:message name="SteerReopening" id="61" semanticType="MARKET_OPS" sinceVersion="2" description="Holds, resumes, advances, reverses or ends the reopening plan of a range of instruments (REO-3).">
    <?everbook logicVersion=4?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="lastInstrument" id="2" type="id32" description="The end of the range. 0 selects only the header's instrument, or all instruments if that is also 0."/>
    <field name="steering" id="3" type="Steering"/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
  </sbe:message>
  <sbe:message name="LostCommand" id="62" semanticType="ANY" sinceVersion="2" description="Takes the place of a command that was lost with a quorum, so that its number is never reused. It is rejected with LOST.">
    <?everbook logicVersion=4?>
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="Remark" id="63" semanticType="TRADER" sinceVersion="2" description="Records a memo in order with the session's other commands, and changes nothing (MEM-1).">
    <?everbook logicVersion=5 generateClass response=CommandAccepted?>
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="RaiseLimits" id="64" semanticType="SYSTEM" sinceVersion="2" description="Raises the engine's capacity limits from the next command on (CAP-1). If a value is below the current limit or above the maximum, the reason is INVALID_FIELD and no limit is raised. Do not change the engine's configuration, which holds the limits with which the exchange started.">
    <?everbook logicVersion=6 generateClass response=CommandAccepted?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="maxOrders" id="2" type="count32" description="How many orders may be live at once, up to 16,777,216; 0 keeps the current limit."/>
    <field name="maxParticipants" id="3" type="count32" description="How many participants may be defined, the operator included, up to 1,048,576; 0 keeps the current limit."/>
    <field name="maxSessions" id="4" type="count32" description="How many sessions may be defined, the operator's included, up to 1,048,576; 0 keeps the current limit."/>
    <field name="maxConnections" id="5" type="count32" description="How many connections may be open at once, up to 1,048,576; 0 keeps the current limit."/>
    <field name="maxInstruments" id="6" type="count32" description="How many instruments may be defined, removed ones included, up to 1,048,576; 0 keeps the current limit."/>
    <field name="maxAccounts" id="7" type="count32" description="How many accounts may be defined, up to 16,777,215, or 1,048,576 before logic version 7; 0 keeps the current limit."/>
  </sbe:message>
  <sbe:message name="DefineAsset" id="65" semanticType="MARKET_OPS SYSTEM" sinceVersion="2" description="Fixes the decimals of an asset permanently (AST-1). An asset that is not defined takes its decimals from the first instrument whose scale names them.">
    <?everbook logicVersion=7 generateClass response=CommandAccepted?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="asset" id="2" type="id32" description="The asset id, above 0."/>
    <field name="decimals" id="3" type="count32" description="The decimals of the unit in which balances are counted, from 0 to 30; 8 for satoshi."/>
  </sbe:message>
  <sbe:message name="SetOrderLimits" id="66" semanticType="MARKET_OPS" sinceVersion="2" description="Replaces the options for an instrument's order size limits and fees (SIZ-2 to SIZ-5, FEE-2). Since logic version 8, it can also change the limits on iceberg parts and parked orders (ICE-3, STP-5).">
    <?everbook logicVersion=7 name.pad2=maxIcebergParts name.pad3=maxParkedOrders?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="options" id="2" type="OrderLimitOptions"/>
    <field name="pad1" id="3" type="pad8"/>
    <field name="pad2" id="4" type="pad16" description="The most parts of an iceberg, up to 1,000. 0 keeps the limit, and 65,535 means 1,000."/>
    <field name="pad3" id="5" type="pad32" description="The most parked orders of an account. 0 keeps the limit, and 2,147,483,647 means no limit."/>
  </sbe:message>
  <sbe:message name="SetBustWindow" id="67" semanticType="SYSTEM" sinceVersion="2" description="Sets how many of the partition's latest trades can be busted (BST-2).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="trades" id="2" type="count32"/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="CloseAccount" id="70" semanticType="SYSTEM" sinceVersion="2" description="Closes an account, which frees its id and its place within the account limit (ACC-1). The account must have no order, balance or position, and must not be a session's default account. Its trades can no longer be busted or corrected.">
    <?everbook logicVersion=7 generateClass response=CommandAccepted?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="account" id="2" type="id32" description="The account id, above 0."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="GatewayRemark" id="71" semanticType="GATEWAY" sinceVersion="2" description="Records a gateway's memo and maintains its lease. It belongs to no session, and has no event unless it is refused (DMS-2).">
    <?everbook logicVersion=7 memo?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="lease" id="2" type="id64" description="The lease id, chosen by the gateway; 0 for none."/>
    <field name="switchDueNs" id="3" type="timeNs" description="Identifies the target's switch: the dueNs of its DeadMansSwitchSet."/>
    <field name="timeoutNs" id="4" type="count64" description="Ties the switch to the lease with this timeout. 0: releases it."/>
    <field name="targetSession" id="5" type="id32" description="0: only renews the lease."/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="SetSafety" id="72" semanticType="SYSTEM" sinceVersion="2" description="Chooses what makes a record safe, and whether the safe mark advances periodically (SAF-1).">
    <?everbook logicVersion=7 generateClass response=CommandAccepted default.level=STANDBY?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="intervalNs" id="2" type="count64" description="The interval between marks for journal readers, at least 100 ms; 0 to mark only on demand."/>
    <field name="level" id="3" type="SafetyLevel" description="What makes a record safe."/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
    <field name="pad3" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="MarkSafe" id="73" semanticType="SITE" sinceVersion="2" description="Reports that the records up to a sequence are safe. It is unnumbered and has no response (SAF-2).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="sequence" id="2" type="id64"/>
    <field name="generation" id="3" type="id32" description="The sender's generation."/>
    <field name="standby" id="4" type="id32" description="The standby that has synced those records; -1 for none; -2 if the mark holds only at level DISK."/>
  </sbe:message>
  <sbe:message name="AwaitSafe" id="74" semanticType="ANY" sinceVersion="2" description="Requests SafeReached once the record of this command, and so every earlier record, is safe (SAF-6).">
    <?everbook logicVersion=7 generateClass response=CommandAccepted?>
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="DefineChannel" id="75" semanticType="SYSTEM" sinceVersion="2" description="Defines the channel of a wallet service, or changes it (CHN-1).">
    <?everbook logicVersion=7 generateClass response=ChannelStatus?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="channel" id="2" type="id32" description="The channel, from 1 to 1,023."/>
    <field name="custodySession" id="3" type="id32" description="The wallet service's session, which has the role CUSTODY."/>
    <field name="suspended" id="4" type="pad8" description="1 if the channel is out of service, otherwise 0."/>
    <field name="pad1" id="5" type="pad8"/>
    <field name="pad2" id="6" type="pad16"/>
    <field name="pad3" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="QueryChannel" id="76" semanticType="CUSTODY SYSTEM" sinceVersion="2" description="Requests a channel's status and up to 256 of its open withdrawals (CHN-4).">
    <?everbook logicVersion=7 generateClass response=ChannelStatus?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="afterWithdrawal" id="2" type="id64" description="The withdrawal id after which the list starts; 0 for the beginning."/>
    <field name="channel" id="3" type="id32" description="The channel, from 1 to 1,023."/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="ResumeChannel" id="77" semanticType="CUSTODY" sinceVersion="2" description="Opens a channel once the exchange has applied the whole log of its wallet service (RES-3).">
    <?everbook logicVersion=7 generateClass response=ChannelStatus?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="lastEntry" id="2" type="count64" description="The number of the last entry in the wallet service's log."/>
    <field name="channel" id="3" type="id32" description="The channel, from 1 to 1,023."/>
    <field name="generation" id="4" type="id32" description="The newest generation that the wallet service knows."/>
  </sbe:message>
  <sbe:message name="Deposit" id="78" semanticType="CUSTODY" sinceVersion="2" description="Credits a deposit exactly once (DEP-1).">
    <?everbook logicVersion=7 generateClass response=EntryApplied?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="entry" id="2" type="count64" description="The number of this entry in the wallet service's log, from 1."/>
    <field name="amount" id="3" type="count64" description="The amount in the asset's units, above 0."/>
    <field name="reference" id="4" type="bytes32" description="The external reference, such as a transaction hash."/>
    <field name="channel" id="5" type="id32" description="The channel, from 1 to 1,023."/>
    <field name="account" id="6" type="id32" description="The account to credit."/>
    <field name="asset" id="7" type="id32" description="The asset id, above 0."/>
    <field name="pad1" id="8" type="pad32"/>
  </sbe:message>
  <sbe:message name="ReverseDeposit" id="79" semanticType="CUSTODY" sinceVersion="2" description="Takes a deposit back, even if that overdraws the account (DEP-3).">
    <?everbook logicVersion=7 generateClass response=EntryApplied?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="entry" id="2" type="count64" description="The number of this entry in the wallet service's log, from 1."/>
    <field name="deposit" id="3" type="count64" description="The entry number of the deposit."/>
    <field name="amount" id="4" type="count64" description="The amount in the asset's units, above 0."/>
    <field name="reference" id="5" type="bytes32" description="The external reference, such as a transaction hash."/>
    <field name="channel" id="6" type="id32" description="The channel, from 1 to 1,023."/>
    <field name="account" id="7" type="id32" description="The account to debit."/>
    <field name="asset" id="8" type="id32" description="The asset id, above 0."/>
    <field name="pad1" id="9" type="pad32"/>
  </sbe:message>
  <sbe:message name="RequestWithdrawal" id="80" semanticType="WITHDRAW SYSTEM" sinceVersion="2" description="Sets money aside for a withdrawal (WDR-1).">
    <?everbook logicVersion=7 generateClass response=WithdrawalUpdated?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="terms" id="2" type="withdrawalTerms" description="The terms of the withdrawal."/>
    <field name="expireTimeNs" id="3" type="timeNs" description="The time at which the withdrawal expires unless it is committed; 0 for never."/>
  </sbe:message>
  <sbe:message name="CancelWithdrawal" id="81" semanticType="WITHDRAW CUSTODY SYSTEM" sinceVersion="2" description="Cancels a withdrawal that is not committed yet (WDR-2).">
    <?everbook logicVersion=7 generateClass response=WithdrawalUpdated?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="requestId" id="2" type="clientOrderId" description="The id that the requester chose, which must not be zero."/>
    <field name="account" id="3" type="id32" description="The account of the withdrawal."/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="CommitWithdrawal" id="82" semanticType="CUSTODY" sinceVersion="2" description="Approves a held withdrawal, which is then released at the safe mark (WDR-3).">
    <?everbook logicVersion=7 generateClass response=WithdrawalUpdated?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="terms" id="2" type="withdrawalTerms" description="The terms of the withdrawal."/>
  </sbe:message>
  <sbe:message name="ClaimWithdrawal" id="83" semanticType="CUSTODY" sinceVersion="2" description="Reports that the wallet service has stored a released withdrawal for payment (WDR-5).">
    <?everbook logicVersion=7 generateClass response=EntryApplied?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="entry" id="2" type="count64" description="The number of this entry in the wallet service's log, from 1."/>
    <field name="terms" id="3" type="withdrawalTerms" description="The terms of the withdrawal."/>
  </sbe:message>
  <sbe:message name="SettleWithdrawal" id="84" semanticType="CUSTODY" sinceVersion="2" description="Reports that a claimed withdrawal was paid, or never will be (WDR-6).">
    <?everbook logicVersion=7 generateClass response=EntryApplied?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="entry" id="2" type="count64" description="The number of this entry in the wallet service's log, from 1."/>
    <field name="claim" id="3" type="count64" description="The entry number of the claim."/>
    <field name="reference" id="4" type="bytes32" description="The external reference, such as a transaction hash."/>
    <field name="channel" id="5" type="id32" description="The channel, from 1 to 1,023."/>
    <field name="paid" id="6" type="pad8" description="1 if the withdrawal was paid, otherwise 0."/>
    <field name="pad1" id="7" type="pad8"/>
    <field name="pad2" id="8" type="pad16"/>
  </sbe:message>
  <sbe:message name="SetWithdrawalLimit" id="85" semanticType="SYSTEM" sinceVersion="2" description="Limits the withdrawals of an asset in 24 hours, or suspends them (WDR-7).">
    <?everbook logicVersion=7 generateClass response=CommandAccepted?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="dailyLimit" id="2" type="count64" description="The limit in the asset's units; 0 suspends withdrawals, and -1 removes the limit."/>
    <field name="asset" id="3" type="id32" description="The asset id, above 0."/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="Transfer" id="86" semanticType="WITHDRAW SYSTEM" sinceVersion="2" description="Moves available money between two accounts exactly once (TRF-1).">
    <?everbook logicVersion=7 generateClass response=TransferBooked?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="requestId" id="2" type="clientOrderId" description="The id that the requester chose, which must not be zero."/>
    <field name="amount" id="3" type="count64" description="The amount in the asset's units, above 0."/>
    <field name="fromAccount" id="4" type="id32" description="The account to debit."/>
    <field name="toAccount" id="5" type="id32" description="The account to credit."/>
    <field name="asset" id="6" type="id32" description="The asset id, above 0."/>
    <field name="pad1" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="SetName" id="87" semanticType="MARKET_OPS SYSTEM" sinceVersion="2" description="Names an asset, instrument, participant, account or calendar (NAM-1).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="id" id="2" type="id32" description="The id of the object."/>
    <field name="kind" id="3" type="NameKind"/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
    <field name="name" id="6" type="nameText" description="The name; empty for none."/>
  </sbe:message>
  <sbe:message name="DefineCalendar" id="88" semanticType="MARKET_OPS" sinceVersion="2" description="Defines a trading calendar, or changes its hours (CAL-1).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="calendar" id="2" type="id32" description="The calendar, from 1 to 255."/>
    <field name="weekdays" id="3" type="count32" description="The days on which the sequence starts: bit 0 is Monday, and bit 6 is Sunday."/>
    <field name="zone" id="4" type="nameText" description="The name of the time zone, for information only."/>
    <field name="stepSecond" id="5" type="calendarSteps" description="The local time of each step, in seconds after midnight. A time before that of the first step is on the next day."/>
    <field name="stepState" id="6" type="calendarSteps" description="The InstrumentState of each step; 0 ends the sequence."/>
    <field name="utcOffset" id="7" type="count32" description="The offset from UTC, in seconds, before the first transition."/>
    <field name="pad1" id="8" type="pad32"/>
    <field name="transitionMinute" id="9" type="zoneTransitions" description="The times at which the offset changes, in minutes since the Unix epoch, in ascending order; 0 ends the list."/>
    <field name="transitionOffset" id="10" type="zoneTransitions" description="The offset, in seconds, from each transition on."/>
    <field name="yearlyRules" id="11" type="zoneRules" description="Two yearly changes that apply after the last transition, or all 0. Each has five values: a month, a day of that month, the weekday (1 is Monday) on or after that day, the seconds after its midnight in UTC, and the new offset."/>
  </sbe:message>
  <sbe:message name="SetHolidays" id="89" semanticType="MARKET_OPS" sinceVersion="2" description="Replaces the holidays of a calendar (CAL-1).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="calendar" id="2" type="id32"/>
    <field name="pad1" id="3" type="pad32"/>
    <field name="days" id="4" type="holidayDates" description="The local dates, in days since 1970-01-01, in ascending order; 0 ends the list."/>
  </sbe:message>
  <sbe:message name="AssignCalendar" id="90" semanticType="MARKET_OPS" sinceVersion="2" description="Makes the command's instrument follow a calendar, starting with the state that the calendar has in force now (CAL-3).">
    <?everbook logicVersion=7 generateClass response=CommandAccepted?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="calendar" id="2" type="id32" description="The calendar; 0 for none."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="DiskReport" id="91" semanticType="SITE" sinceVersion="2" description="Reports whether a member is short of disk space. It is unnumbered and has no response (DSK-1).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="missingBytes" id="2" type="count64" description="The space that must be freed; 0 if the member has enough."/>
    <field name="member" id="3" type="id32" description="The sender."/>
    <field name="members" id="4" type="count32" description="How many sites vote."/>
  </sbe:message>
  <sbe:message name="RecoverKey" id="92" semanticType="SITE" sinceVersion="2" description="Approves a new key for the operator from one member's host. It is unnumbered, and is refused with AWAITS_APPROVAL until a majority has sent it.">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="name" id="2" type="keyName"/>
    <field name="proof" id="3" type="keyText" description="As in DefineKey."/>
    <field name="member" id="4" type="id32" description="The member on whose host the sender runs."/>
    <field name="members" id="5" type="count32" description="How many sites vote."/>
    <field name="text" id="6" type="explanation"/>
  </sbe:message>
  <sbe:message name="ExtensionCommand" id="93" semanticType="TRADER RISK WITHDRAW PRICES" sinceVersion="2" description="Carries a command that an extension defines (EXT-2). The response is CommandAccepted.">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="extension" id="2" type="extensionCode" description="The id of the extension."/>
    <field name="commandType" id="3" type="extensionCode" description="Defined by the extension."/>
    <field name="account" id="4" type="id32" description="An account of the sender's participant; 0 for the session's default account."/>
    <field name="values" id="5" type="commandValues" description="Defined by the extension; unused values are 0."/>
  </sbe:message>
  <sbe:message name="ExtensionAdminCommand" id="94" semanticType="MARKET_OPS SYSTEM" sinceVersion="2" description="Carries an administrative command that an extension defines (EXT-2). The response is CommandAccepted.">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="extension" id="2" type="extensionCode" description="The id of the extension."/>
    <field name="commandType" id="3" type="extensionCode" description="Defined by the extension."/>
    <field name="account" id="4" type="id32" description="Any account, or 0."/>
    <field name="values" id="5" type="adminValues" description="Defined by the extension; unused values are 0."/>
  </sbe:message>
  <sbe:message name="ProtectMarketMaker" id="95" semanticType="TRADER RISK MARKET_OPS SYSTEM" sinceVersion="2" description="Sets or resets a market-maker protection that covers a session's limit orders in an instrument as well as its quotes (MMP-2).">
    <?everbook logicVersion=8 generateClass response=CommandAccepted customers?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="windowNs" id="2" type="count64" description="The length of the rolling window, in nanoseconds of engine time."/>
    <field name="quantityLimit" id="3" type="quantity" description="The executed quantity within the window that triggers the protection; 0 for no protection. -1 with a window of 0 only resets the protection, which keeps its settings."/>
    <field name="targetSession" id="4" type="id32" description="The protected session; 0 for the sender. Another session of the participant needs RISK, and any other needs MARKET_OPS or SYSTEM."/>
    <field name="pad1" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="SetCancelCountdown" id="96" semanticType="TRADER" sinceVersion="2" description="Starts, restarts or clears a countdown after which the session's orders in an instrument's book are cancelled (DMS-3).">
    <?everbook logicVersion=8 generateClass response=CommandAccepted customers?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="timeoutNs" id="2" type="count64" description="The timeout in nanoseconds of engine time, measured from this command; 0 clears the countdown."/>
  </sbe:message>
  <sbe:message name="ChangeSetting" id="97" semanticType="MARKET_OPS" sinceVersion="2" description="Changes one setting of the header's instrument, of an account or, if it names neither, of all accounts (SET-1).">
    <?everbook logicVersion=9 generateClass response=CommandAccepted?>
    <field name="header" id="1" type="commandHeader"/>
    <field name="value" id="2" type="count64" description="The new value; 0 restores the default."/>
    <field name="account" id="3" type="id32" description="The account id, or 0."/>
    <field name="key" id="4" type="SettingKey" description="The setting."/>
    <field name="pad1" id="5" type="pad8"/>
    <field name="pad2" id="6" type="pad16"/>
  </sbe:message>
  <sbe:message name="CommandBatch" id="46" semanticType="ANY" sinceVersion="2" description="Carries several commands in one message, in the layout of CommandBatchWriter. A site unpacks it; the engine itself does not accept it.">
    <?everbook logicVersion=1 outsideEngine?>
    <field name="header" id="1" type="commandHeader" description="Only the partition is set. All other fields are 0."/>
  </sbe:message>

  <!-- Signals: unnumbered events that are sent to a connection -->
  <sbe:message name="LogonAccepted" id="100" description="Confirms a logon. Commands above lastCommandNumber were not decided, and those sent on an earlier connection never will be.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="connection" id="2" type="id64"/>
    <field name="epoch" id="3" type="id64"/>
    <field name="lastCommandNumber" id="4" type="count64"/>
    <field name="lastEventNumber" id="5" type="count64"/>
    <field name="lastEventSequence" id="6" type="id64"/>
    <field name="participant" id="7" type="id32"/>
    <field name="window" id="8" type="count32"/>
  </sbe:message>
  <sbe:message name="TestResponse" id="101" description="Returns the session's latest command and event numbers in response to a TestRequest.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="epoch" id="2" type="id64"/>
    <field name="lastCommandNumber" id="3" type="count64"/>
    <field name="lastEventNumber" id="4" type="count64"/>
    <field name="lastEventSequence" id="5" type="id64"/>
  </sbe:message>
  <sbe:message name="CommandRefused" id="102" description="Reports that a command was not decided. Its command number is not used up.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="expectedCommandNumber" id="3" type="count64" description="The session's next command number; 0 if the session is unknown."/>
    <field name="commandTemplate" id="4" type="templateNumber"/>
    <field name="reason" id="5" type="Reason"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="AlreadyDecided" id="103" description="Returns the original result of a command that was sent again within the session's window (SEQ-4).">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="decidedSequence" id="3" type="id64"/>
    <field name="orderId" id="4" type="id64" description="The order that the command created or referred to; otherwise 0."/>
    <field name="result" id="5" type="Reason" description="The reject reason; NONE if the command was accepted."/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
    <field name="pad3" id="8" type="pad32"/>
  </sbe:message>
  <sbe:message name="LeaderMoving" id="104" description="Announces a switchover to all connections. Clients stop sending until the new leader is announced, or for one second.">
    <?everbook outsideEngine?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="target" id="2" type="id32" description="The member that is to lead."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="ExchangeMoved" id="105" sinceVersion="2" description="Announces to all connections that this set of members has handed over. Clients reconnect to the members that it lists.">
    <?everbook outsideEngine?>
    <field name="header" id="1" type="eventHeader"/>
    <data name="members" id="2" type="varDataEncoding" description="The new members, in the format of cluster.members."/>
  </sbe:message>
  <sbe:message name="SessionRestated" id="106" sinceVersion="2" description="Reports how much of an earlier generation was kept. It precedes LogonAccepted for a client that last saw that generation.">
    <?everbook outsideEngine?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="lastSequence" id="2" type="id64" description="The last sequence that was kept; -1 if the exchange does not descend from that generation or no longer remembers it."/>
    <field name="lastCommandNumber" id="3" type="count64"/>
    <field name="lastEventNumber" id="4" type="count64"/>
    <field name="generation" id="5" type="id32" description="The generation that the logon named."/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>

  <!-- Numbered events -->
  <sbe:message name="CommandRejected" id="110" description="Reports that a command was decided and rejected, with the reason.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="orderId" id="3" type="id64" description="The order id in the command; otherwise 0."/>
    <field name="clientOrderId" id="4" type="clientOrderId" description="The client order id in the command; otherwise zero."/>
    <field name="commandTemplate" id="5" type="templateNumber"/>
    <field name="reason" id="6" type="Reason"/>
    <field name="pad1" id="7" type="pad8"/>
    <field name="instrument" id="8" type="id32"/>
  </sbe:message>
  <sbe:message name="OrderAccepted" id="111" description="Confirms a new order and gives its order id.">
    <?everbook name.pad1=holder?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId"/>
    <field name="price" id="5" type="optionalPrice"/>
    <field name="quantity" id="6" type="quantity"/>
    <field name="instrument" id="7" type="id32"/>
    <field name="side" id="8" type="Side"/>
    <field name="orderType" id="9" type="OrderType"/>
    <field name="timeInForce" id="10" type="TimeInForce"/>
    <field name="execInst" id="11" type="ExecInst"/>
    <field name="account" id="12" type="id32" sinceVersion="2" description="The order's account; 0 for none."/>
    <field name="pad1" id="13" type="pad32" sinceVersion="2" description="The participant that holds the account, if an extension requested the order; otherwise 0. The field was padding in an earlier release and keeps that name."/>
  </sbe:message>
  <sbe:message name="OrderExecuted" id="112" description="Reports a fill. Each side of a trade receives one: the taker first, or in an auction the buyer.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="tradeId" id="2" type="id64" description="The trade's number within the instrument, from 1."/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId"/>
    <field name="price" id="5" type="price"/>
    <field name="quantity" id="6" type="quantity"/>
    <field name="leavesQuantity" id="7" type="quantity"/>
    <field name="executedQuantity" id="8" type="quantity" description="The order's cumulative executed quantity, including this fill."/>
    <field name="instrument" id="9" type="id32"/>
    <field name="side" id="10" type="Side"/>
    <field name="liquidity" id="11" type="Liquidity"/>
    <field name="pad1" id="12" type="pad16"/>
  </sbe:message>
  <sbe:message name="OrderCancelled" id="113" description="Reports that the remainder of an order was cancelled, with the end reason.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64" description="The number of the receiver's command that caused the cancellation; otherwise 0."/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId"/>
    <field name="price" id="5" type="optionalPrice"/>
    <field name="quantity" id="6" type="quantity" description="The quantity that was cancelled."/>
    <field name="executedQuantity" id="7" type="quantity"/>
    <field name="instrument" id="8" type="id32"/>
    <field name="side" id="9" type="Side"/>
    <field name="reason" id="10" type="EndReason"/>
    <field name="pad1" id="11" type="pad16"/>
  </sbe:message>
  <sbe:message name="OrderExpired" id="114" description="Reports that the remainder of an accepted order expired, with the end reason (SEQ-3).">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="id64"/>
    <field name="clientOrderId" id="3" type="clientOrderId"/>
    <field name="price" id="4" type="optionalPrice"/>
    <field name="quantity" id="5" type="quantity" description="The quantity that expired."/>
    <field name="executedQuantity" id="6" type="quantity"/>
    <field name="instrument" id="7" type="id32"/>
    <field name="side" id="8" type="Side"/>
    <field name="reason" id="9" type="EndReason"/>
    <field name="pad1" id="10" type="pad16"/>
  </sbe:message>
  <sbe:message name="OrderAmended" id="115" description="Reports that the owner or the engine changed an order, and whether it kept its priority. With the command number 0, no price and lost priority, the order has been parked again (TPS-6).">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId" description="The client order id after the amend."/>
    <field name="price" id="5" type="optionalPrice"/>
    <field name="quantity" id="6" type="quantity" description="The total, including the executed quantity."/>
    <field name="leavesQuantity" id="7" type="quantity"/>
    <field name="instrument" id="8" type="id32"/>
    <field name="side" id="9" type="Side"/>
    <field name="priorityKept" id="10" type="pad8" description="1: kept, 0: lost."/>
    <field name="pad1" id="11" type="pad16"/>
  </sbe:message>
  <sbe:message name="MassCancelled" id="116" description="Confirms a MassCancel with the numbers of cancelled and remaining orders. It follows the orders' own events.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="cancelled" id="3" type="count32"/>
    <field name="remaining" id="4" type="count32"/>
  </sbe:message>
  <sbe:message name="OrderTriggered" id="117" sinceVersion="2" description="Reports that a stop or a pending leg was activated. Its further events follow (STP-2).">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="id64"/>
    <field name="clientOrderId" id="3" type="clientOrderId"/>
    <field name="price" id="4" type="optionalPrice" description="The price of the triggering trade; null for a pending leg."/>
    <field name="instrument" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="OrderDisplayed" id="118" sinceVersion="2" description="Reports the displayed quantity of a special order when it rests or is refreshed (ICE-1). A plain order receives it only after paused matching.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="id64"/>
    <field name="displayId" id="3" type="id64" description="The order id for the first peak, and a new id for each refresh. Market data uses the event's execution id instead, so that icebergs cannot be recognised."/>
    <field name="price" id="4" type="price"/>
    <field name="quantity" id="5" type="quantity" description="The quantity that is now displayed, at the back of the queue at its price."/>
    <field name="instrument" id="6" type="id32"/>
    <field name="side" id="7" type="Side"/>
    <field name="pad1" id="8" type="pad8"/>
    <field name="pad2" id="9" type="pad16"/>
  </sbe:message>
  <sbe:message name="MatchPrevented" id="119" sinceVersion="2" description="Reports a prevented self-trade. Each side receives one, the taker first (SMP-1).">
    <field name="header" id="1" type="eventHeader"/>
    <field name="preventedMatchId" id="2" type="id64" description="The prevented match's number within the instrument, from 1."/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId"/>
    <field name="price" id="5" type="price" description="The price at which the orders would have traded."/>
    <field name="quantity" id="6" type="quantity" description="The quantity deducted without a trade; 0 if an order is cancelled instead."/>
    <field name="leavesQuantity" id="7" type="quantity"/>
    <field name="otherOrderId" id="8" type="id64"/>
    <field name="instrument" id="9" type="id32"/>
    <field name="side" id="10" type="Side"/>
    <field name="liquidity" id="11" type="Liquidity"/>
    <field name="mode" id="12" type="SelfTradePrevention"/>
    <field name="pad1" id="13" type="pad8"/>
  </sbe:message>
  <sbe:message name="ParticipantDefined" id="120" description="Confirms DefineParticipant.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="participant" id="3" type="id32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="SessionDefined" id="121" description="Confirms DefineSession.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="newSession" id="3" type="id32"/>
    <field name="participant" id="4" type="id32"/>
    <field name="window" id="5" type="count32"/>
    <field name="roles" id="6" type="Roles"/>
    <field name="pad1" id="7" type="pad8"/>
    <field name="pad2" id="8" type="pad16"/>
  </sbe:message>
  <sbe:message name="InstrumentDefined" id="122" description="Confirms DefineInstrument or ChangeInstrument, with the filters now in force.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="tickSize" id="3" type="price"/>
    <field name="lotSize" id="4" type="quantity"/>
    <field name="minPrice" id="5" type="price"/>
    <field name="maxPrice" id="6" type="price"/>
    <field name="minQuantity" id="7" type="quantity"/>
    <field name="maxQuantity" id="8" type="quantity"/>
    <field name="instrument" id="9" type="id32"/>
    <field name="state" id="10" type="InstrumentState"/>
    <field name="pad1" id="11" type="pad8"/>
    <field name="pad2" id="12" type="pad16"/>
  </sbe:message>
  <sbe:message name="InstrumentStateChanged" id="123" description="Reports an instrument's trading state and the reason for it (STA-2).">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="instrument" id="3" type="id32"/>
    <field name="state" id="4" type="InstrumentState"/>
    <field name="reason" id="5" type="StateReason" description="The reason; 0 in schema version 1."/>
    <field name="pad2" id="6" type="pad16"/>
  </sbe:message>
  <sbe:message name="LogicVersionChanged" id="124" description="Confirms ChangeLogicVersion. As a signal with session 0, it records the logic version at which a new cluster starts.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="logicVersion" id="3" type="count32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>

  <sbe:message name="OrderInstructions" id="130" sinceVersion="2" description="Reports the additional terms of a special order. It follows OrderAccepted or OrderAmended.">
    <?everbook name.pad1=tie?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="id64"/>
    <field name="stopPrice" id="3" type="optionalPrice"/>
    <field name="displayQuantity" id="4" type="optionalQuantity"/>
    <field name="minQuantity" id="5" type="quantity"/>
    <field name="expireTimeNs" id="6" type="timeNs"/>
    <field name="quoteAmount" id="7" type="optionalQuantity"/>
    <field name="protection" id="8" type="optionalPrice"/>
    <field name="linkedOrderId" id="9" type="id64" description="The next live order of the list, wrapping from the last to the first; 0 if there is none."/>
    <field name="trailing" id="10" type="count32"/>
    <field name="contingency" id="11" type="Contingency" presence="optional"/>
    <field name="selfTradePrevention" id="12" type="SelfTradePrevention" presence="optional"/>
    <field name="pad1" id="13" type="pad16" description="The tie to the account's position, as in NewSpecialOrder. The exits of a bracket have 1."/>
  </sbe:message>
  <sbe:message name="MassQuoteAccepted" id="132" sinceVersion="2" description="Confirms a MassQuote. It follows the events of the quotes.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="quoteId" id="3" type="id64"/>
    <field name="entered" id="4" type="count32" description="The number of entries that were started."/>
    <field name="unprocessed" id="5" type="count32" description="The number of entries that were skipped because market-maker protection was triggered."/>
  </sbe:message>
  <sbe:message name="MarketMakerProtectionTriggered" id="133" sinceVersion="2" description="Reports that the session's protected orders in an instrument reached their limit and are being cancelled (MMP-1, MMP-2).">
    <field name="header" id="1" type="eventHeader"/>
    <field name="quantity" id="2" type="quantity" description="The quantity executed within the window."/>
    <field name="instrument" id="3" type="id32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="DeadMansSwitchSet" id="134" sinceVersion="2" description="Confirms SetDeadMansSwitch, with the due time.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="dueNs" id="3" type="timeNs" description="The time at which the switch fires; 0 if it is cleared."/>
  </sbe:message>
  <sbe:message name="MarketMakerProtectionSet" id="135" sinceVersion="2" description="Confirms SetMarketMakerProtection.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="windowNs" id="3" type="count64"/>
    <field name="quantityLimit" id="4" type="quantity"/>
    <field name="instrument" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="InstrumentRulesChanged" id="140" sinceVersion="2" description="Confirms ChangeInstrumentRules.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="staticPrice" id="3" type="optionalPrice"/>
    <field name="minNotional" id="4" type="quantity"/>
    <field name="breakerBucketNs" id="5" type="count64"/>
    <field name="callNs" id="6" type="count64"/>
    <field name="indicativeIntervalNs" id="7" type="count64"/>
    <field name="minAllocation" id="8" type="quantity"/>
    <field name="entryBand" id="9" type="count32"/>
    <field name="executionBand" id="10" type="count32"/>
    <field name="breakerBand" id="11" type="count32"/>
    <field name="breakerBuckets" id="12" type="count32"/>
    <field name="maxOpenOrders" id="13" type="count32"/>
    <field name="maxElections" id="14" type="count32"/>
    <field name="baseAsset" id="15" type="id32"/>
    <field name="quoteAsset" id="16" type="id32"/>
    <field name="allocation" id="17" type="Allocation"/>
    <field name="pad1" id="18" type="pad8"/>
    <field name="pad2" id="19" type="pad16"/>
    <field name="instrument" id="20" type="id32"/>
  </sbe:message>
  <sbe:message name="InstrumentRemoved" id="141" sinceVersion="2" description="Confirms RemoveInstrument. The cancellations of its orders follow.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="instrument" id="3" type="id32"/>
    <field name="remaining" id="4" type="count32" description="The number of orders whose cancellation is still to be published."/>
  </sbe:message>
  <sbe:message name="InstrumentStateScheduled" id="142" sinceVersion="2" description="Confirms ScheduleInstrumentState.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="atNs" id="3" type="timeNs"/>
    <field name="instrument" id="4" type="id32"/>
    <field name="state" id="5" type="InstrumentState"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
  </sbe:message>
  <sbe:message name="Uncrossed" id="143" sinceVersion="2" description="Reports an auction's final price, volume and imbalance to the operator session. The trades follow (AUC-1).">
    <field name="header" id="1" type="eventHeader"/>
    <field name="price" id="2" type="optionalPrice" description="The auction price; null if nothing traded."/>
    <field name="quantity" id="3" type="quantity"/>
    <field name="imbalance" id="4" type="count64" description="Demand minus supply at the price. A positive value is a buy surplus."/>
    <field name="instrument" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="IndicativePrice" id="144" sinceVersion="2" description="Reports to the operator session what an auction would trade if it ended now (AUC-3).">
    <field name="header" id="1" type="eventHeader"/>
    <field name="price" id="2" type="optionalPrice" description="The indicative price; null if there is none."/>
    <field name="quantity" id="3" type="quantity"/>
    <field name="imbalance" id="4" type="count64"/>
    <field name="instrument" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="AccountDefined" id="145" sinceVersion="2" description="Confirms DefineAccount.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="account" id="3" type="id32"/>
    <field name="participant" id="4" type="id32"/>
    <field name="tradeGroup" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="AccountChanged" id="146" sinceVersion="2" description="Confirms ChangeAccount. It follows the cancellations in the same record.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="account" id="3" type="id32"/>
    <field name="cancelled" id="4" type="count32"/>
    <field name="remaining" id="5" type="count32"/>
    <field name="enabled" id="6" type="pad8"/>
    <field name="pad1" id="7" type="pad8"/>
    <field name="pad2" id="8" type="pad16"/>
  </sbe:message>
  <sbe:message name="SessionChanged" id="147" sinceVersion="2" description="Confirms ChangeSession, with the settings now in force.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="graceNs" id="3" type="count64"/>
    <field name="throttleWindowNs" id="4" type="count64"/>
    <field name="throttleLimit" id="5" type="count32"/>
    <field name="targetSession" id="6" type="id32"/>
    <field name="account" id="7" type="id32"/>
    <field name="selfTradePrevention" id="8" type="SelfTradePrevention"/>
    <field name="disconnectPolicy" id="9" type="DisconnectPolicy"/>
    <field name="pad1" id="10" type="pad16"/>
  </sbe:message>
  <sbe:message name="BalanceAdjusted" id="148" sinceVersion="2" description="Confirms AdjustBalance, with the new balance.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="balance" id="3" type="count64" description="The balance, including the reserved part."/>
    <field name="reserved" id="4" type="count64" description="The amount reserved for open orders and held for withdrawals."/>
    <field name="account" id="5" type="id32"/>
    <field name="asset" id="6" type="id32"/>
  </sbe:message>
  <sbe:message name="FeesSet" id="149" sinceVersion="2" description="Confirms SetFees.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="account" id="3" type="id32"/>
    <field name="instrument" id="4" type="id32"/>
    <field name="makerRate" id="5" type="count32"/>
    <field name="takerRate" id="6" type="count32"/>
  </sbe:message>
  <sbe:message name="TradeBusted" id="150" sinceVersion="2" description="Reports a busted or corrected trade to the buyer, the seller, and then the sender of BustTrade (BST-1).">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64" description="The number of the operator's command on the terminal response; otherwise 0."/>
    <field name="tradeId" id="3" type="id64"/>
    <field name="price" id="4" type="price"/>
    <field name="quantity" id="5" type="quantity"/>
    <field name="correctedPrice" id="6" type="optionalPrice" description="The corrected price; null if the trade was cancelled."/>
    <field name="orderId" id="7" type="id64" description="The receiver's order; 0 on the terminal response."/>
    <field name="instrument" id="8" type="id32"/>
    <field name="side" id="9" type="Side" presence="optional"/>
    <field name="pad1" id="10" type="pad8"/>
    <field name="pad2" id="11" type="pad16"/>
  </sbe:message>
  <sbe:message name="FillSettled" id="151" sinceVersion="2" description="Reports the fee of a fill. It follows the OrderExecuted of an order that has fees (FEE-1).">
    <field name="header" id="1" type="eventHeader"/>
    <field name="tradeId" id="2" type="id64"/>
    <field name="orderId" id="3" type="id64"/>
    <field name="fee" id="4" type="count64" description="The fee, in units of the asset. A negative fee is a rebate."/>
    <field name="account" id="5" type="id32"/>
    <field name="asset" id="6" type="id32" description="The asset in which the fee is paid."/>
  </sbe:message>
  <sbe:message name="PolicyFailed" id="152" sinceVersion="2" description="Reports to the operator session that a custom policy threw or returned an invalid result. As a result, an order was refused, a price was allocated by time, or the instrument is halted (POL-1).">
    <?everbook logicVersion=2?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="name" id="2" type="policyName"/>
    <field name="instrument" id="3" type="id32"/>
    <field name="policy" id="4" type="PolicyKind"/>
    <field name="pad1" id="5" type="pad8"/>
    <field name="pad2" id="6" type="pad16"/>
  </sbe:message>
  <sbe:message name="PolicyChanged" id="153" sinceVersion="2" description="Confirms ChangePolicy.">
    <?everbook logicVersion=2?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="name" id="3" type="policyName"/>
    <field name="policy" id="4" type="PolicyKind"/>
    <field name="pad1" id="5" type="pad8"/>
    <field name="pad2" id="6" type="pad16"/>
    <field name="pad3" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="CommandAccepted" id="154" sinceVersion="2" description="Confirms a command that has no more specific response, or a CancelOrder that is pending (WRK-2).">
    <?everbook logicVersion=3?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="commandTemplate" id="3" type="templateNumber"/>
    <field name="pad1" id="4" type="pad16"/>
    <field name="pad2" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="CommandAttributed" id="155" sinceVersion="2" description="Records which key sent an administrative command. It precedes the command's other events.">
    <?everbook logicVersion=3?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="name" id="3" type="keyName"/>
    <field name="proposer" id="4" type="keyName" description="Under dual control, the name of the key that sent the command first; otherwise empty."/>
    <field name="participant" id="5" type="id32" description="The participant that owns the sender's key."/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="InstrumentTermsChanged" id="156" sinceVersion="2" description="Confirms ChangeInstrumentTerms. Any cancellations follow.">
    <?everbook logicVersion=4?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="terms" id="3" type="instrumentTerms"/>
    <field name="instrument" id="4" type="id32"/>
    <field name="pad1" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="OrderRepeated" id="157" sinceVersion="2" description="Reports the state of the order that already has a client order id. CommandRejected follows (ID-3).">
    <?everbook logicVersion=4?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId"/>
    <field name="executedQuantity" id="5" type="quantity"/>
    <field name="leavesQuantity" id="6" type="quantity" description="The open quantity; 0 if the order has closed."/>
    <field name="instrument" id="7" type="id32"/>
    <field name="endReason" id="8" type="EndReason" presence="optional" description="The end reason; null if the order has filled or is live."/>
    <field name="pad1" id="9" type="pad8"/>
    <field name="pad2" id="10" type="pad16"/>
  </sbe:message>
  <sbe:message name="CancelFailed" id="158" sinceVersion="2" description="Reports that CancelReplace could not cancel the order that it named; the new order's OrderAccepted follows (REP-1). With command number 0, an order has closed while its cancel was pending (WRK-2).">
    <?everbook logicVersion=4?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId"/>
    <field name="instrument" id="5" type="id32"/>
    <field name="reason" id="6" type="Reason"/>
    <field name="pad1" id="7" type="pad8"/>
    <field name="pad2" id="8" type="pad16"/>
  </sbe:message>
  <sbe:message name="MatchingPaused" id="159" sinceVersion="2" description="Reports to the operator session that the record's budget is spent. The instrument is frozen until later records finish the work (WRK-1).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="id64" description="The taker whose run is interrupted, or 0 for other work."/>
    <field name="instrument" id="3" type="id32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="MatchingResumed" id="160" sinceVersion="2" description="Reports to the operator session that paused work continues. The work is finished unless MatchingPaused follows in the same record (WRK-1).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="id64" description="The taker whose run is interrupted, or 0 for other work."/>
    <field name="instrument" id="3" type="id32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="SettlementFailed" id="161" sinceVersion="2" description="Reports to the operator session that a trade stands but has moved no balance, fee or position. The instrument is halted, or the account that overflowed is disabled (AST-3).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="tradeId" id="2" type="id64"/>
    <field name="instrument" id="3" type="id32"/>
    <field name="reason" id="4" type="Reason" description="AMOUNT_OVERFLOW, or RISK_REFUSED where the risk policy threw."/>
    <field name="pad1" id="5" type="pad8"/>
    <field name="pad2" id="6" type="pad16"/>
  </sbe:message>
  <sbe:message name="BalanceChanged" id="162" sinceVersion="2" description="Reports a change of a balance outside trading to the sessions of the account (STM-3).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="amount" id="2" type="count64" description="The signed change of the balance; of the available part for HOLD and RETURN."/>
    <field name="available" id="3" type="count64" description="The available part after the change."/>
    <field name="reserved" id="4" type="count64" description="The part that is reserved for orders."/>
    <field name="held" id="5" type="count64" description="The part that is held for withdrawals."/>
    <field name="requestId" id="6" type="clientOrderId" description="The id of a withdrawal or transfer; the channel and the deposit's entry number for a deposit or reversal."/>
    <field name="reference" id="7" type="bytes32" description="The wallet service's external reference, or zero."/>
    <field name="account" id="8" type="id32"/>
    <field name="asset" id="9" type="id32"/>
    <field name="participant" id="10" type="id32" description="The account's owner; 0 for an internal account."/>
    <field name="counterparty" id="11" type="id32" description="The other account of a transfer; otherwise the channel, or 0."/>
    <field name="change" id="12" type="BalanceChange"/>
    <field name="duplicate" id="13" type="pad8" description="1 if an earlier event has reported the same change to another session, otherwise 0."/>
    <field name="pad1" id="14" type="pad16"/>
    <field name="pad2" id="15" type="pad32"/>
  </sbe:message>
  <sbe:message name="WithdrawalUpdated" id="163" sinceVersion="2" description="Reports the state of a withdrawal to its requester and to its channel.">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64" description="0 unless the event is the response to a command."/>
    <field name="withdrawalId" id="3" type="id64" description="The exchange's id, which a promotion can reassign."/>
    <field name="terms" id="4" type="withdrawalTerms"/>
    <field name="expireTimeNs" id="5" type="timeNs"/>
    <field name="commitSequence" id="6" type="id64" description="The record that must be safe before the release; 0 if it was not committed."/>
    <field name="claim" id="7" type="count64" description="The entry number of its claim; 0 for none."/>
    <field name="lastEntry" id="8" type="count64" description="The last entry of the wallet service's log that the exchange has applied."/>
    <field name="generation" id="9" type="id32" description="The current generation."/>
    <field name="state" id="10" type="WithdrawalState"/>
    <field name="restated" id="11" type="pad8" description="1 if it was claimed without being committed in this history, otherwise 0."/>
    <field name="pad1" id="12" type="pad16"/>
  </sbe:message>
  <sbe:message name="EntryApplied" id="164" sinceVersion="2" description="Confirms an entry of a wallet service's log (CHN-2).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="entry" id="3" type="count64"/>
    <field name="channel" id="4" type="id32"/>
    <field name="result" id="5" type="EntryResult" description="Null for the repeat of an entry that is no longer remembered."/>
    <field name="repeated" id="6" type="pad8" description="1 if the entry had been applied before, otherwise 0."/>
    <field name="pad1" id="7" type="pad16"/>
  </sbe:message>
  <sbe:message name="ChannelStatus" id="165" sinceVersion="2" description="Reports the state and the counter of a channel.">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64" description="0 unless the event is the response to a command."/>
    <field name="lastEntry" id="3" type="count64" description="The last entry of the wallet service's log that the exchange has applied."/>
    <field name="continueAfter" id="4" type="id64" description="The withdrawal id after which QueryChannel has more to list; otherwise 0."/>
    <field name="safeSequence" id="5" type="id64" description="The safe mark."/>
    <field name="channel" id="6" type="id32"/>
    <field name="generation" id="7" type="id32" description="The current generation."/>
    <field name="state" id="8" type="ChannelState"/>
    <field name="pad1" id="9" type="pad8"/>
    <field name="pad2" id="10" type="pad16"/>
    <field name="pad3" id="11" type="pad32"/>
  </sbe:message>
  <sbe:message name="SafeReached" id="166" sinceVersion="2" description="Reports the safe mark to the operator session, and to sessions that sent AwaitSafe (SAF-6).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="safeSequence" id="2" type="id64" description="Every record up to this sequence is safe."/>
  </sbe:message>
  <sbe:message name="TransferBooked" id="167" sinceVersion="2" description="Confirms a transfer.">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="requestId" id="3" type="clientOrderId"/>
    <field name="repeated" id="4" type="pad8" description="1 if the transfer had been booked before, otherwise 0."/>
    <field name="pad1" id="5" type="pad8"/>
    <field name="pad2" id="6" type="pad16"/>
    <field name="pad3" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="NameChanged" id="168" sinceVersion="2" description="Reports that an object has a new name, or no longer has one (NAM-1, NAM-3).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="id" id="2" type="id32" description="The id of the object."/>
    <field name="kind" id="3" type="NameKind"/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
    <field name="name" id="6" type="nameText" description="The name; empty for none."/>
  </sbe:message>
  <sbe:message name="ExtensionEvent" id="169" sinceVersion="2" description="Carries an event that an extension defines (EXT-2).">
    <?everbook logicVersion=7?>
    <field name="header" id="1" type="eventHeader"/>
    <field name="extension" id="2" type="extensionCode" description="The id of the extension."/>
    <field name="eventType" id="3" type="extensionCode" description="Defined by the extension."/>
    <field name="instrument" id="4" type="id32" description="0 if the event concerns no instrument."/>
    <field name="account" id="5" type="id32" description="0 unless the audience is ACCOUNT."/>
    <field name="participant" id="6" type="id32" description="The holder of the account."/>
    <field name="audience" id="7" type="Audience"/>
    <field name="duplicate" id="8" type="pad8" description="1 if the preceding event is the same one for another session of the account."/>
    <field name="pad1" id="9" type="pad16"/>
    <field name="pad2" id="10" type="pad32"/>
    <field name="values" id="11" type="eventValues" description="Defined by the extension; unused values are 0."/>
  </sbe:message>

  <!--
    Snapshot records, in the order in which they are written. EngineSnapshot's Javadoc describes the file's framing and
    hash.
  -->
  <sbe:message name="SnapshotStart" id="200" description="The first record of an engine snapshot.">
    <field name="sequence" id="1" type="id64"/>
    <field name="timeNs" id="2" type="timeNs"/>
    <field name="epoch" id="3" type="id64"/>
    <field name="nextExecutionId" id="4" type="id64"/>
    <field name="partition" id="5" type="pad32"/>
    <field name="participants" id="6" type="count32"/>
    <field name="sessions" id="7" type="count32"/>
    <field name="connections" id="8" type="count32"/>
    <field name="instruments" id="9" type="count32"/>
    <field name="liveOrders" id="10" type="count32"/>
    <field name="freeSlots" id="11" type="count32"/>
    <field name="slotsUsed" id="12" type="count32" description="The number of live, free and retired slots, which is the index of the next unused slot."/>
    <field name="logicVersion" id="13" type="count32" description="The logic version, counting the exchange's initial version as 1. Bit 16 is set if policies were changed; their names then follow the session controls."/>
    <field name="members" id="14" type="count32" description="The number of voting sites in the newest SiteReport."/>
    <field name="siteVersions" id="15" type="count32"/>
    <field name="withdrawn" id="16" type="count32" description="The number of withdrawn orders whose events are still to be published."/>
    <field name="lastEntryNumber" id="17" type="count64" description="The last entry number given to a parked order."/>
    <field name="lastDisplayNumber" id="18" type="count64" description="The last number given to an iceberg refresh."/>
  </sbe:message>
  <sbe:message name="LimitsState" id="216" sinceVersion="2" description="The capacity limits in force. It is present only if they were raised, which sets bit 20 of SnapshotStart's logicVersion (CAP-1).">
    <field name="maxOrders" id="1" type="count32"/>
    <field name="maxParticipants" id="2" type="count32"/>
    <field name="maxSessions" id="3" type="count32"/>
    <field name="maxConnections" id="4" type="count32"/>
    <field name="maxInstruments" id="5" type="count32"/>
    <field name="maxAccounts" id="6" type="count32"/>
  </sbe:message>
  <sbe:message name="SiteVersion" id="209" description="The newest logic version that a member supports.">
    <field name="member" id="1" type="id32"/>
    <field name="maxLogicVersion" id="2" type="count32"/>
  </sbe:message>
  <sbe:message name="ParticipantState" id="201" description="A participant in a snapshot.">
    <field name="participant" id="1" type="id32"/>
    <field name="pad1" id="2" type="pad32"/>
  </sbe:message>
  <sbe:message name="ConnectionState" id="202" description="An open connection in a snapshot.">
    <field name="connection" id="1" type="id64"/>
    <field name="participant" id="2" type="id32"/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="SessionState" id="203" description="A session in a snapshot. The field 'decided' gives the number of DecidedState records that follow, oldest first.">
    <field name="lastCommandNumber" id="1" type="count64"/>
    <field name="lastEventNumber" id="2" type="count64"/>
    <field name="lastEventSequence" id="3" type="id64"/>
    <field name="connection" id="4" type="id64" description="0: not logged on."/>
    <field name="session" id="5" type="id32"/>
    <field name="participant" id="6" type="id32"/>
    <field name="window" id="7" type="count32"/>
    <field name="decided" id="8" type="count32"/>
    <field name="roles" id="9" type="Roles"/>
    <field name="selfTradePrevention" id="10" type="SelfTradePrevention"/>
    <field name="pad2" id="11" type="pad16"/>
    <field name="pad3" id="12" type="pad32"/>
  </sbe:message>
  <sbe:message name="DecidedState" id="204" description="The result of one command in a session's window.">
    <field name="digest" id="1" type="hash64"/>
    <field name="sequence" id="2" type="id64"/>
    <field name="orderId" id="3" type="id64"/>
    <field name="result" id="4" type="Reason"/>
    <field name="pad1" id="5" type="pad8"/>
    <field name="pad2" id="6" type="pad16"/>
    <field name="pad3" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="InstrumentRecord" id="205" description="An instrument in a snapshot. It is followed by its InstrumentRulesState, any BreakerState records, and its live orders: bids and then offers by price and time, then market buys, market sells and parked orders by entry.">
    <field name="tickSize" id="1" type="price"/>
    <field name="lotSize" id="2" type="quantity"/>
    <field name="minPrice" id="3" type="price"/>
    <field name="maxPrice" id="4" type="price"/>
    <field name="minQuantity" id="5" type="quantity"/>
    <field name="maxQuantity" id="6" type="quantity"/>
    <field name="lastTradeId" id="7" type="id64"/>
    <field name="lastPreventedId" id="8" type="id64"/>
    <field name="lastPrice" id="9" type="optionalPrice"/>
    <field name="scheduledNs" id="10" type="timeNs" description="0: nothing is scheduled."/>
    <field name="indicativeNs" id="11" type="timeNs" description="0: none is due."/>
    <field name="instrument" id="12" type="id32"/>
    <field name="bids" id="13" type="count32"/>
    <field name="asks" id="14" type="count32"/>
    <field name="marketBuys" id="15" type="count32"/>
    <field name="marketSells" id="16" type="count32"/>
    <field name="parked" id="17" type="count32"/>
    <field name="state" id="18" type="InstrumentState"/>
    <field name="scheduled" id="19" type="InstrumentState" presence="optional"/>
    <field name="removed" id="20" type="pad8" description="1 if the instrument has been removed."/>
    <field name="pad1" id="21" type="pad8"/>
    <field name="pad2" id="22" type="pad32"/>
  </sbe:message>
  <sbe:message name="OrderState" id="206" description="An order in a snapshot. SpecialOrderState follows for a special order.">
    <?everbook name.pad1=slot?>
    <field name="orderId" id="1" type="id64"/>
    <field name="clientOrderId" id="2" type="clientOrderId"/>
    <field name="price" id="3" type="optionalPrice"/>
    <field name="quantity" id="4" type="quantity"/>
    <field name="leavesQuantity" id="5" type="quantity"/>
    <field name="session" id="6" type="id32"/>
    <field name="previousOfSession" id="7" type="id32" description="The slot of the session's previous order by entry; -1 if there is none."/>
    <field name="instrument" id="8" type="id32"/>
    <field name="account" id="9" type="id32" description="The account's index, from 1; 0 for no account."/>
    <field name="traits" id="10" type="id32" description="The side, time in force and flags, in the engine's internal encoding."/>
    <field name="pad1" id="11" type="pad32" description="From logic version 8, the order's slot."/>
  </sbe:message>
  <sbe:message name="SpecialOrderState" id="211" sinceVersion="2" description="The terms of a special order. An absent term has the lowest 64-bit value.">
    <field name="stopPrice" id="1" type="id64"/>
    <field name="displayQuantity" id="2" type="id64"/>
    <field name="tip" id="3" type="id64"/>
    <field name="minQuantity" id="4" type="id64"/>
    <field name="expireTimeNs" id="5" type="id64"/>
    <field name="quoteAmount" id="6" type="id64"/>
    <field name="protection" id="7" type="id64"/>
    <field name="extreme" id="8" type="id64"/>
    <field name="entryNumber" id="9" type="id64"/>
    <field name="orderType" id="10" type="id64"/>
    <field name="trailing" id="11" type="id64"/>
    <field name="selfTradePrevention" id="12" type="id64"/>
    <field name="nextOfList" id="13" type="id64"/>
    <field name="listRole" id="14" type="id64"/>
    <field name="restsAtProtection" id="15" type="id64"/>
  </sbe:message>
  <sbe:message name="InstrumentRulesState" id="212" sinceVersion="2" description="An instrument's trading rules in a snapshot.">
    <field name="staticPrice" id="1" type="optionalPrice"/>
    <field name="minNotional" id="2" type="quantity"/>
    <field name="breakerBucketNs" id="3" type="count64"/>
    <field name="callNs" id="4" type="count64"/>
    <field name="indicativeIntervalNs" id="5" type="count64"/>
    <field name="minAllocation" id="6" type="quantity"/>
    <field name="entryBand" id="7" type="count32"/>
    <field name="executionBand" id="8" type="count32"/>
    <field name="breakerBand" id="9" type="count32"/>
    <field name="breakerBuckets" id="10" type="count32"/>
    <field name="maxOpenOrders" id="11" type="count32"/>
    <field name="maxElections" id="12" type="count32"/>
    <field name="baseAsset" id="13" type="id32"/>
    <field name="quoteAsset" id="14" type="id32"/>
    <field name="allocation" id="15" type="Allocation"/>
    <field name="pad1" id="16" type="pad8"/>
    <field name="pad2" id="17" type="pad16"/>
    <field name="pad3" id="18" type="pad32"/>
  </sbe:message>
  <sbe:message name="BreakerState" id="213" sinceVersion="2" description="One bucket of a circuit breaker's window.">
    <field name="bucket" id="1" type="id64"/>
    <field name="lowest" id="2" type="price"/>
    <field name="highest" id="3" type="price"/>
  </sbe:message>
  <sbe:message name="WithdrawnState" id="214" sinceVersion="2" description="A withdrawn order whose event is still to be published. These records follow the instruments, in publication order.">
    <field name="orderId" id="1" type="id64"/>
    <field name="live" id="2" type="count32" description="1 if the order is still stored, in which case its OrderState follows."/>
    <field name="reason" id="3" type="EndReason"/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
  </sbe:message>
  <sbe:message name="WordsState" id="215" sinceVersion="2" description="State that is serialised as 64-bit words. Accounts and session controls follow the sessions. Quotes, fees, balances, reserves, recent trades and the risk policy's state follow the free slots.">
    <field name="words" id="1" type="words"/>
    <field name="count" id="2" type="count32" description="The number of words in use, which is 16 except in the last record of a series."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="FreeSlot" id="207" description="A free order slot. The slot that will be used next is written last.">
    <field name="slot" id="1" type="id32"/>
    <field name="generation" id="2" type="count32"/>
  </sbe:message>
  <sbe:message name="SnapshotEnd" id="208" description="The last record of an engine snapshot.">
    <field name="fullHash" id="1" type="hash64"/>
    <field name="chain" id="2" type="hash64" description="Checksum of the record at the snapshot's sequence."/>
  </sbe:message>
  <sbe:message name="ServiceSnapshot" id="210" description="The service's entry in a snapshot of the Raft log (design rule 9).">
    <field name="sequence" id="1" type="id64"/>
    <field name="chain" id="2" type="hash64"/>
    <field name="epoch" id="3" type="id64"/>
    <field name="logPosition" id="4" type="id64"/>
    <field name="engineHash" id="5" type="hash64" description="The full hash of the newest completed engine snapshot at or below 'sequence'; 0 if there is none."/>
    <field name="engineSequence" id="6" type="id64" description="The sequence of that snapshot, which is part of its file name; 0 if there is none."/>
    <field name="nextConnection" id="7" type="id64" sinceVersion="2" description="A number above the id of every connection opened so far."/>
  </sbe:message>

  <!-- Parts of journal records -->
  <sbe:message name="Memo" id="221" sinceVersion="2" description="Opaque data that may follow the block of a trader's command. It is journaled, but the engine does not interpret it (MEM-1).">
    <data name="text" id="1" type="varDataEncoding"/>
  </sbe:message>
  <sbe:message name="JournalRecord" id="220" description="Exists only to generate the codec of the record header, and is never sent. A journal record starts with the composite alone.">
    <field name="header" id="1" type="recordHeader"/>
  </sbe:message>

  <!-- Requests to a site and messages between sites, outside the log -->
  <sbe:message name="SiteStatusRequest" id="300" description="Requests a site's status. Since logic version 3, a requester whose response address is not that of a site appends a ReturnAddress with its credentials.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="responseStream" id="2" type="id32"/>
    <field name="pad1" id="3" type="pad32"/>
    <data name="responseChannel" id="4" type="varDataEncoding"/>
  </sbe:message>
  <sbe:message name="SiteStatus" id="301" description="A site's role, progress and readiness.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="sequence" id="2" type="id64"/>
    <field name="chain" id="3" type="hash64"/>
    <field name="epoch" id="4" type="id64"/>
    <field name="member" id="5" type="id32"/>
    <field name="leader" id="6" type="id32" description="-1: not known."/>
    <field name="role" id="7" type="count32" description="0 starting, 1 follower, 2 candidate, 3 leader, 4 standby, 5 superseded."/>
    <field name="pad1" id="8" type="pad32"/>
    <field name="logPosition" id="11" type="id64" description="The position up to which the site has applied the log."/>
    <field name="commitPosition" id="12" type="id64" description="The position up to which the site knows the log to be committed; 0 if unknown."/>
    <field name="clockNs" id="13" type="timeNs" description="The site's clock at the time of the response."/>
    <field name="wallNs" id="14" type="timeNs" description="The host's wall clock at the same moment."/>
    <field name="logicVersion" id="15" type="count32"/>
    <field name="maxLogicVersion" id="16" type="count32"/>
    <field name="caughtUp" id="17" type="count32" description="1 if the site has caught up with the leader since it started."/>
    <field name="fresh" id="18" type="count32" description="1 if the site's directory held no cluster state when it started."/>
    <field name="logStart" id="20" type="id64" description="The first log position in the site's archive; 0 if nothing was deleted."/>
    <data name="siteName" id="9" type="varDataEncoding"/>
    <data name="configuration" id="10" type="varDataEncoding"/>
    <data name="notReady" id="19" type="varDataEncoding" description="Why the site is not ready; empty if it is ready."/>
  </sbe:message>
  <sbe:message name="EventReplayRequest" id="302" description="Requests a session's events from 'fromEvent' to 'toEvent', both included.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="fromEvent" id="2" type="count64"/>
    <field name="toEvent" id="3" type="count64"/>
    <field name="toSequence" id="4" type="id64" description="The sequence of the record that holds 'toEvent'."/>
    <field name="logonSequence" id="5" type="id64" description="The sequence of the session's newest accepted logon, which identifies its participant."/>
    <field name="session" id="6" type="id32"/>
    <field name="responseStream" id="7" type="id32"/>
    <data name="responseChannel" id="8" type="varDataEncoding"/>
    <data name="credentials" id="9" type="varDataEncoding"/>
  </sbe:message>
  <sbe:message name="EventReplayEnd" id="303" description="Ends a replay. The events precede it, each as the message that was originally sent.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="lastEvent" id="2" type="count64"/>
    <field name="session" id="3" type="id32"/>
    <field name="result" id="4" type="count32" description="0 complete, 1 this site has not reached 'toSequence' yet, 2 refused, 3 no such events, 4 deleted from this site's journal."/>
  </sbe:message>
  <sbe:message name="ReturnAddress" id="304" description="The requester's credentials and response address. It precedes a request in the same message.">
    <?everbook name.pad1=generation?>
    <field name="responseStream" id="1" type="id32"/>
    <field name="pad1" id="2" type="pad32" description="The newest generation that the requester knows. Sites of an older generation do not respond."/>
    <data name="responseChannel" id="3" type="varDataEncoding"/>
    <data name="credentials" id="4" type="varDataEncoding" description="The credentials; empty for a request that needs no authentication."/>
  </sbe:message>
  <sbe:message name="SiteCopyRequest" id="305" description="Requests from a peer the state that a site needs to rejoin (design rule 10).">
    <field name="correlationId" id="1" type="id64"/>
    <field name="fromSequence" id="2" type="id64" description="The first record requested. 0 requests Aeron's recording log. A negative value requests the newest engine snapshot at or below 'toSequence', and is the complement of the starting byte offset."/>
    <field name="toSequence" id="3" type="id64" description="The last record requested."/>
    <field name="responseStream" id="4" type="id32"/>
    <field name="pad1" id="5" type="pad32"/>
    <data name="responseChannel" id="6" type="varDataEncoding"/>
    <data name="credentials" id="7" type="varDataEncoding" description="The credentials that the sites share."/>
  </sbe:message>
  <sbe:message name="SiteCopyPart" id="306" description="One part of a copy: consecutive whole records with their checksums, or bytes of a file. It is empty if the requested data does not exist.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="last" id="2" type="count32" description="1: nothing follows."/>
    <field name="pad1" id="3" type="pad32"/>
    <data name="bytes" id="4" type="varDataEncoding"/>
  </sbe:message>
  <sbe:message name="SiteFigures" id="307" description="The site's metrics. It follows a SiteStatus in the same message, except from older sites.">
    <data name="figures" id="1" type="varDataEncoding" description="One line 'name=value' per metric, with integer values."/>
  </sbe:message>
  <sbe:message name="StateRequest" id="340" sinceVersion="2" description="Requests one page of the leader's engine state, for the operator's commands or a session's queries. It is not journaled.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="requiredSequence" id="2" type="id64" description="The sequence that the site must have applied; 0 for no requirement."/>
    <field name="cursor" id="3" type="id64" description="0 for the first page, and then the previous page's 'next'."/>
    <field name="responseStream" id="4" type="id32"/>
    <field name="pad1" id="5" type="pad32"/>
    <data name="responseChannel" id="6" type="varDataEncoding"/>
    <data name="credentials" id="7" type="varDataEncoding"/>
    <data name="topic" id="8" type="varDataEncoding"/>
    <data name="argument" id="9" type="varDataEncoding"/>
  </sbe:message>
  <sbe:message name="StatePage" id="341" sinceVersion="2" description="Responds to a StateRequest. Only a leader that has applied the required sequence responds.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="sequence" id="2" type="id64" description="The sequence at which the page was read."/>
    <field name="next" id="3" type="id64" description="The cursor of the next page; 0 if this is the last."/>
    <field name="result" id="4" type="count32" description="0 a page, 1 refused."/>
    <field name="pad1" id="5" type="pad32"/>
    <data name="bytes" id="6" type="varDataEncoding" description="The page, in a layout that is internal to the topic, or the reason for a refusal."/>
  </sbe:message>
  <sbe:message name="SiteBeacon" id="330" sinceVersion="2" description="The state that each site sends to the others ten times per second. An HMAC with the cluster secret follows it.">
    <field name="sentNs" id="1" type="count64" description="The send time on the sender's clock."/>
    <field name="echoNs" id="2" type="count64" description="The last sentNs from the receiver, plus the time since it arrived; 0 if none has arrived."/>
    <field name="sequence" id="3" type="id64"/>
    <field name="logPosition" id="4" type="id64"/>
    <field name="agreement" id="5" type="hash64"/>
    <field name="wantId" id="6" type="id64" description="The id of the record feed that the sender requests from its source."/>
    <field name="wantBehind" id="7" type="id64" description="The sequence after which the feed is to start."/>
    <field name="wantChain" id="8" type="hash64" description="The sender's chain at that sequence."/>
    <field name="source" id="9" type="id32" description="The site from which the sender requests records; -1 for none."/>
    <field name="site" id="10" type="id32"/>
    <field name="role" id="11" type="count32" description="The role, encoded as in SiteStatus."/>
    <field name="hops" id="12" type="count32" description="0 for a leader or its follower; otherwise one more than the value of the sender's source; -1 if the sender receives no new records."/>
    <field name="leader" id="13" type="id32" description="The leader from which the sender directly receives messages; -1 for none."/>
    <field name="siteList" id="14" type="count32" description="The number of the sender's SiteList; 0: its configuration names the sites."/>
    <field name="forced" id="17" type="id64" description="The sequence up to which the sender's journal is known to be synced to disk."/>
    <field name="called" id="18" type="id32" description="The sites with which the sender is about to start a generation, one bit each."/>
    <field name="pad1" id="19" type="pad32"/>
    <data name="generation" id="15" type="varDataEncoding" description="The sender's generation, in the format of its file."/>
    <data name="sessions" id="16" type="varDataEncoding" description="Pairs of int64: a session, and its last command, which the receiver may lack."/>
  </sbe:message>
  <sbe:message name="BeaconDetails" id="336" sinceVersion="2" description="Embedded, with its header, at the end of the block of a SiteBeacon, where older builds skip it.">
    <field name="ancestry" id="1" type="ancestry"/>
    <field name="commitPosition" id="2" type="id64"/>
    <field name="logEnd" id="3" type="id64" description="An upper bound for the end of the sender's log."/>
    <field name="proposal" id="4" type="timeNs" description="The proposal for a generation that the sender is about to start; 0 for none."/>
    <field name="promise" id="5" type="timeNs" description="The proposal for which the sender has stopped voting; 0: none."/>
    <field name="siteListHash" id="6" type="id32"/>
    <field name="spent" id="7" type="siteSet" description="The sites that were in service with site.acceptLostTail still set."/>
    <field name="trust" id="8" type="count32" description="The state of the sender's directory. 0: intact. 1: after a power cut. 2: a copy. 3: lost."/>
    <field name="marks" id="9" type="count32" description="Bit 0: it started in an empty directory. Bit 1: site.acceptLostTail is set."/>
    <field name="safeSequence" id="10" type="id64" description="The newest safe mark of its generation that the sender knows of."/>
  </sbe:message>
  <sbe:message name="BeaconSupplement" id="339" sinceVersion="2" description="Embedded, with its header, after BeaconDetails, where older builds skip it.">
    <field name="checksum" id="1" type="hash64" description="The checksum of the sender's last record."/>
    <field name="safeChecksum" id="2" type="hash64" description="The checksum of the record at safeSequence."/>
    <field name="clockOffsetNs" id="3" type="count64" description="The sender's wall clock minus the clock of sentNs."/>
    <field name="remembered" id="4" type="id64" description="The highest commit position that the receiver has announced to the sender in this generation."/>
    <field name="dismissed" id="5" type="siteSet" description="The sites that the sender is about to remove from the list."/>
    <field name="marks" id="6" type="count32" description="Bit 0: the sender has given up the promotion right. Bit 1: other sites have confirmed its clock."/>
  </sbe:message>
  <sbe:message name="BeaconTerms" id="342" sinceVersion="2" description="The leadership terms at the log positions of a beacon. Embedded, with its header, after BeaconSupplement, where older builds skip it.">
    <field name="lastRecord" id="1" type="id64" description="The term of the sender's last record."/>
    <field name="committed" id="2" type="id64" description="A lower bound for the term at the sender's commit position."/>
    <field name="logEnd" id="3" type="id64" description="An upper bound for the last term of the sender's log."/>
    <field name="remembered" id="4" type="id64" description="A lower bound for the term at the position that the sender remembers of the receiver."/>
  </sbe:message>
  <sbe:message name="HistoryAnnounced" id="337" sinceVersion="2" description="Announces the exchange's id and recent generations. The leader sends it before the response to a Logon, and it is not journaled.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="ancestry" id="2" type="ancestry"/>
  </sbe:message>
  <sbe:message name="FedRecords" id="331" sinceVersion="2" description="Records for a standby. They follow the block, each delta-encoded against the previous one.">
    <field name="wantId" id="1" type="id64"/>
    <field name="firstSequence" id="2" type="id64"/>
    <field name="refusal" id="3" type="count32" description="0: none. 1: those records are deleted. 2: the chain differs."/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="CompactBatch" id="338" sinceVersion="2" description="Carries delta-encoded commands or events after its empty block, from logic version 7. It is unpacked on receipt and is not journaled."/>

  <sbe:message name="LiveRecords" id="334" sinceVersion="2" description="Records that the leader sends to a connection whose key has the right 'journal'. Whole records with their checksums follow the block.">
    <field name="lastSequence" id="1" type="id64" description="The newest sequence. A record that is too long for a message is omitted."/>
  </sbe:message>
  <sbe:message name="CompactRecords" id="343" sinceVersion="2" description="Replaces LiveRecords once the connection has sent a TestRequest with this template id in its reserved field. After the block, each record follows its uint32 length, in one of the journal's stored formats.">
    <field name="lastSequence" id="1" type="id64" description="The newest sequence. A record that is too long for a message is omitted."/>
  </sbe:message>
  <sbe:message name="StandbyOrder" id="332" sinceVersion="2" description="An operator's admin request to one site. An HMAC with the cluster secret follows it.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="sentNs" id="2" type="timeNs" description="The send time. The request is valid for one minute, and only once."/>
    <field name="site" id="3" type="id32" description="The site to which the request is addressed."/>
    <field name="sites" id="4" type="siteSet" description="The members, or the designated standby. For CHANGE_LIST, the hash of the list."/>
    <field name="responseStream" id="5" type="id32"/>
    <field name="action" id="6" type="StandbyAction"/>
    <field name="force" id="7" type="pad8" description="1: yes."/>
    <field name="keepTrading" id="8" type="pad8" description="1: yes."/>
    <field name="pad1" id="9" type="pad8"/>
    <data name="responseChannel" id="10" type="varDataEncoding"/>
    <data name="credentials" id="11" type="varDataEncoding" description="The operator's personal credentials, or empty."/>
    <data name="reason" id="12" type="varDataEncoding"/>
  </sbe:message>
  <sbe:message name="StandbyAnswer" id="333" sinceVersion="2" description="The response to a StandbyOrder.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="done" id="2" type="count32" description="1 if the request was executed."/>
    <field name="pad1" id="3" type="pad32"/>
    <data name="text" id="4" type="varDataEncoding" description="The report as lines of 'name=value', or the reason for the refusal."/>
  </sbe:message>
  <sbe:message name="SiteList" id="335" sinceVersion="2" description="The list of all members and standbys, which overrides the configuration. It is sent to the inquiry port or with the beacons. An HMAC with the cluster secret follows it.">
    <field name="number" id="1" type="count32" description="The list's version, from 1. A higher version replaces a lower one."/>
    <field name="pad1" id="2" type="pad32"/>
    <data name="sites" id="3" type="varDataEncoding" description="The sites, in the format of cluster.members."/>
  </sbe:message>
  <sbe:message name="CustomerLogon" id="360" sinceVersion="2" description="Authenticates a connection to a gateway's binary order entry port. It follows the SoupBinTCP Login Request at once.">
    <?everbook customers?>
    <field name="timeNs" id="1" type="timeNs" description="The customer's clock, which must be within a minute of the gateway's."/>
    <field name="session" id="2" type="id32"/>
    <field name="generation" id="3" type="count32" description="The generation in which the customer received its last event. It is ignored if the requested number is 0 or 1."/>
    <field name="cancelOnDisconnectMs" id="4" type="count32" description="How long the session's orders outlive the connection: at least 1,000, or 0 for no limit."/>
    <field name="pad1" id="5" type="pad32"/>
    <field name="keyName" id="6" type="keyName"/>
    <field name="signature" id="7" type="keyText" description="The signature of the text 'binary SESSION TIMENS': Ed25519 in Base64, or HMAC-SHA256 in hexadecimal."/>
  </sbe:message>

  <!--
    Market data (MDT-1). A channel is a series of packets. Packets and their numbers depend only on the journal, so all
    sites produce the same bytes and a receiver can take each packet from any site. A packet is a FeedPacket followed by
    messages from one record, each with its message header, and has at most 1,344 bytes. A record that changes nothing
    on a channel produces no packet there.

    TOP and LEVELS publish a record by instrument, in the order in which it first affected them. ORDERS publishes it
    event by event. All channels carry FeedInstrument, FeedState, FeedAuction, FeedTrade, FeedTradeBusted and
    FeedInstrumentRemoved. TOP adds FeedStatistics after trades and then FeedTop, each once per record and instrument.
    LEVELS adds one FeedLevel per changed level, with its state after the record. ORDERS adds FeedOrderAdded,
    FeedOrderReduced and FeedOrderRemoved; a FeedTrade precedes its effect on the order.

    Books contain only displayed quantity: the peak of an iceberg, but no hidden orders, untriggered stops, or market
    orders in an auction. They can be crossed during an auction. A trade with a hidden order is published like any
    other.

    A new receiver fetches FeedSnapshotPackets at its own pace with FeedSnapshotRequest. For each instrument, a snapshot
    has FeedInstrument, FeedState, FeedStatistics and the latest FeedAuction, if any. Then it has FeedTop, or FeedLevels
    from the best price, or FeedOrderAdded messages in priority order. The receiver continues with the packet after the
    snapshot's number.

    RetransmissionRequest returns a missing packet as it was first sent. After RetransmissionRefused, the receiver needs
    a new snapshot. It can fetch the trades in between from the journal with MissedTradesRequest.
  -->
  <sbe:message name="FeedPacket" id="400" description="The header of a market data packet. Messages from one record follow it.">
    <?everbook customers?>
    <field name="packetNumber" id="1" type="count64" description="The packet's number within the channel, from 1 and without gaps."/>
    <field name="sequence" id="2" type="id64" description="The sequence of the record from which the messages come."/>
    <field name="timeNs" id="3" type="timeNs" description="Engine time of that record."/>
    <field name="epoch" id="4" type="id64" description="The epoch of that record. A packet from a lower generation than one already received is invalid."/>
    <field name="generationPacket" id="5" type="count64" description="The first packet number of this generation. Packets at or above it from a lower generation are void, and the receiver resets its books."/>
    <field name="partition" id="6" type="templateNumber"/>
    <field name="channel" id="7" type="FeedChannel"/>
    <field name="flags" id="8" type="FeedFlags"/>
    <field name="pad1" id="9" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedHeartbeat" id="401" description="Is sent on an idle channel, so that receivers can detect the loss of the last packets.">
    <field name="lastPacketNumber" id="1" type="count64"/>
    <field name="sequence" id="2" type="id64" description="The sequence up to which the channel is complete."/>
    <field name="timeNs" id="3" type="timeNs" description="Engine time of that record."/>
    <field name="epoch" id="4" type="id64"/>
    <field name="generationPacket" id="5" type="count64" description="The same as in FeedPacket."/>
    <field name="partition" id="6" type="templateNumber"/>
    <field name="channel" id="7" type="FeedChannel"/>
    <field name="pad1" id="8" type="pad8"/>
    <field name="pad2" id="9" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedSnapshotPacket" id="402" description="A part of a channel's state after one of its packets.">
    <?everbook customers?>
    <field name="packetNumber" id="1" type="count64" description="The last packet that the snapshot includes, which also identifies the snapshot; 0 before the first packet."/>
    <field name="sequence" id="2" type="id64" description="The sequence of the last record that the state includes."/>
    <field name="timeNs" id="3" type="timeNs" description="Engine time of that record."/>
    <field name="epoch" id="4" type="id64"/>
    <field name="generationPacket" id="5" type="count64" description="The same as in FeedPacket."/>
    <field name="index" id="6" type="count32" description="The index of this part, from 0."/>
    <field name="count" id="7" type="count32" description="The total number of parts, at least 1."/>
    <field name="partition" id="8" type="templateNumber"/>
    <field name="channel" id="9" type="FeedChannel"/>
    <field name="pad1" id="10" type="pad8"/>
    <field name="pad2" id="11" type="pad32"/>
  </sbe:message>
  <sbe:message name="RetransmissionRequest" id="403" description="Requests the packets from 'fromPacket' to 'toPacket' inclusive again. The publisher may send fewer at a time.">
    <field name="fromPacket" id="1" type="count64"/>
    <field name="toPacket" id="2" type="count64"/>
    <field name="partition" id="3" type="templateNumber"/>
    <field name="channel" id="4" type="FeedChannel"/>
    <field name="pad1" id="5" type="pad8"/>
    <field name="pad2" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="RetransmissionRefused" id="404" description="Reports that packets below 'firstHeld' are no longer available.">
    <field name="fromPacket" id="1" type="count64" description="The value from the request."/>
    <field name="firstHeld" id="2" type="count64"/>
    <field name="lastHeld" id="3" type="count64"/>
    <field name="partition" id="4" type="templateNumber"/>
    <field name="channel" id="5" type="FeedChannel"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedSnapshotRequest" id="405" description="Requests parts of a snapshot. If that snapshot is no longer available, the publisher starts another at part 0.">
    <field name="atPacket" id="1" type="count64" description="The packet number that names the snapshot; -1: any."/>
    <field name="notBefore" id="2" type="count64" description="The lowest packet number that an acceptable snapshot can have."/>
    <field name="fromIndex" id="3" type="count32" description="The first part wanted."/>
    <field name="parts" id="4" type="count32" description="The maximum number of parts."/>
    <field name="partition" id="5" type="templateNumber"/>
    <field name="channel" id="6" type="FeedChannel"/>
    <field name="pad1" id="7" type="pad8"/>
    <field name="pad2" id="8" type="pad32"/>
  </sbe:message>
  <sbe:message name="MissedTradesRequest" id="406" sinceVersion="2" description="Requests the trades that were published while the receiver was disconnected. Older publishers do not respond.">
    <field name="fromSequence" id="1" type="id64" description="The first record wanted."/>
    <field name="toSequence" id="2" type="id64" description="The last record wanted."/>
    <field name="fromTrade" id="3" type="count32" description="The index of the first requested trade within the first record, from 0."/>
    <field name="partition" id="4" type="templateNumber"/>
    <field name="channel" id="5" type="FeedChannel"/>
    <field name="pad1" id="6" type="pad8"/>
  </sbe:message>
  <sbe:message name="MissedTrades" id="407" sinceVersion="2" description="Precedes one MissedTrade for every trade from the start position up to the continuation position, oldest first.">
    <field name="fromSequence" id="1" type="id64" description="The record at which this message starts."/>
    <field name="nextSequence" id="2" type="id64" description="The record at which to continue."/>
    <field name="firstSequence" id="3" type="id64" description="The oldest record in the journal. Earlier trades are no longer available."/>
    <field name="fromTrade" id="4" type="count32" description="The index of the first trade within its record, from 0."/>
    <field name="nextTrade" id="5" type="count32" description="The index of the trade at which to continue, within its record."/>
    <field name="partition" id="6" type="templateNumber"/>
    <field name="channel" id="7" type="FeedChannel"/>
    <field name="endOfAnswer" id="8" type="pad8" description="1 if the response ends here. To receive more, send a new request from the continuation position."/>
    <field name="pad1" id="9" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedInstrument" id="410" description="An instrument's filters. A receiver that does not know the instrument starts an empty book (INS-1).">
    <?everbook customers?>
    <field name="header" id="1" type="feedHeader"/>
    <field name="tickSize" id="2" type="price"/>
    <field name="lotSize" id="3" type="quantity"/>
    <field name="minPrice" id="4" type="price"/>
    <field name="maxPrice" id="5" type="price"/>
    <field name="minQuantity" id="6" type="quantity"/>
    <field name="maxQuantity" id="7" type="quantity"/>
  </sbe:message>
  <sbe:message name="FeedState" id="411" description="An instrument's trading state (STA-1).">
    <?everbook customers?>
    <field name="header" id="1" type="feedHeader"/>
    <field name="state" id="2" type="InstrumentState"/>
    <field name="reason" id="3" type="StateReason"/>
    <field name="pad1" id="4" type="pad16"/>
    <field name="pad2" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedTrade" id="412" description="A trade.">
    <?everbook name.pad1=tradeFlags customers?>
    <field name="header" id="1" type="feedHeader"/>
    <field name="tradeId" id="2" type="id64" description="The trade's number within the instrument, from 1."/>
    <field name="price" id="3" type="price"/>
    <field name="quantity" id="4" type="quantity"/>
    <field name="aggressorSide" id="5" type="Side" presence="optional" description="The taker's side; null for an auction or off-book trade."/>
    <field name="pad1" id="6" type="pad8" description="The sum of 1 for a trade outside the book, and 2 if an extension requested the trade or the taker's order. The field was padding in an earlier release and keeps that name."/>
    <field name="pad2" id="7" type="pad16"/>
    <field name="pad3" id="8" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedStatistics" id="413" description="The statistics of one UTC day by engine time, without busted and off-book trades. Prices are null before the day's first trade.">
    <field name="header" id="1" type="feedHeader"/>
    <field name="dayStartNs" id="2" type="timeNs"/>
    <field name="openPrice" id="3" type="optionalPrice"/>
    <field name="highPrice" id="4" type="optionalPrice"/>
    <field name="lowPrice" id="5" type="optionalPrice"/>
    <field name="closePrice" id="6" type="optionalPrice" description="The price of the latest trade."/>
    <field name="volume" id="7" type="quantity" description="The traded quantity, saturating at Long.MAX_VALUE."/>
    <field name="lastTradeId" id="8" type="id64" description="The instrument's latest trade on any day; 0 if there is none."/>
  </sbe:message>
  <sbe:message name="FeedAuction" id="414" sinceVersion="2" description="The indicative or final result of an auction (AUC-1, AUC-3).">
    <?everbook customers?>
    <field name="header" id="1" type="feedHeader"/>
    <field name="price" id="2" type="optionalPrice" description="Null: nothing trades."/>
    <field name="quantity" id="3" type="quantity"/>
    <field name="imbalance" id="4" type="count64" description="Demand minus supply at the price. A positive value is a buy surplus."/>
    <field name="stage" id="5" type="AuctionStage"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
    <field name="pad3" id="8" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedTradeBusted" id="415" sinceVersion="2" description="A busted or corrected trade. Updated FeedStatistics follow (BST-1).">
    <?everbook customers?>
    <field name="header" id="1" type="feedHeader"/>
    <field name="tradeId" id="2" type="id64"/>
    <field name="price" id="3" type="price"/>
    <field name="quantity" id="4" type="quantity"/>
    <field name="correctedPrice" id="5" type="optionalPrice" description="The corrected price; null if the trade was cancelled."/>
  </sbe:message>
  <sbe:message name="FeedInstrumentRemoved" id="416" sinceVersion="2" description="Reports that an instrument and its book have been removed (INS-1).">
    <?everbook customers?>
    <field name="header" id="1" type="feedHeader"/>
  </sbe:message>
  <sbe:message name="MissedTrade" id="417" sinceVersion="2" description="The content of an earlier FeedTrade or FeedTradeBusted.">
    <?everbook name.pad1=tradeFlags?>
    <field name="sequence" id="1" type="id64" description="The sequence of the record."/>
    <field name="timeNs" id="2" type="timeNs" description="Engine time of the record."/>
    <field name="tradeId" id="3" type="id64" description="The trade's number within the instrument, from 1."/>
    <field name="price" id="4" type="price"/>
    <field name="quantity" id="5" type="quantity"/>
    <field name="correctedPrice" id="6" type="optionalPrice" description="The new price of a corrected trade; otherwise null."/>
    <field name="instrument" id="7" type="id32"/>
    <field name="aggressorSide" id="8" type="Side" presence="optional" description="The taker's side; null for an auction or off-book trade, or a bust."/>
    <field name="busted" id="9" type="pad8" description="1 if this busts or corrects a trade that was published earlier."/>
    <field name="pad1" id="10" type="pad16" description="The same as in FeedTrade; 0 for a bust."/>
  </sbe:message>
  <sbe:message name="FeedInstrumentTerms" id="418" sinceVersion="2" description="Follows each FeedInstrument once the instrument has terms. It has no instrument sequence, so older receivers can skip it.">
    <?everbook customers?>
    <field name="terms" id="1" type="instrumentTerms"/>
    <field name="instrument" id="2" type="id32"/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedSymbol" id="419" sinceVersion="2" description="An instrument's symbol. It is sent when it changes, and after each FeedInstrument of an instrument that has one. It has no instrument sequence, so older receivers can skip it.">
    <?everbook customers?>
    <field name="instrument" id="1" type="id32"/>
    <field name="pad1" id="2" type="pad32"/>
    <field name="symbol" id="3" type="nameText" description="The symbol; empty if it was removed."/>
  </sbe:message>
  <sbe:message name="FeedAsset" id="425" sinceVersion="2" description="An asset's name and decimals. It is sent when the name or the decimals of a named asset change, and in snapshots. Older receivers skip it.">
    <?everbook customers?>
    <field name="asset" id="1" type="id32"/>
    <field name="decimals" id="2" type="count32" description="The decimals of the asset's unit; -1 if DefineAsset has not set them."/>
    <field name="name" id="3" type="nameText" description="The name; empty for none."/>
  </sbe:message>
  <sbe:message name="FeedExtensionEvent" id="426" sinceVersion="2" description="A public event of an extension (EXT-2). A snapshot holds the latest one for each extension, type and instrument. It has no instrument sequence, so older receivers can skip it.">
    <?everbook customers?>
    <field name="timeNs" id="1" type="timeNs" description="Engine time of the event."/>
    <field name="extension" id="2" type="extensionCode" description="The id of the extension."/>
    <field name="eventType" id="3" type="extensionCode" description="Defined by the extension."/>
    <field name="instrument" id="4" type="id32" description="0 if the event concerns no instrument."/>
    <field name="values" id="5" type="eventValues" description="Defined by the extension; unused values are 0."/>
  </sbe:message>
  <sbe:message name="FeedTop" id="420" description="L1: the best bid and offer. A side without orders has a null price.">
    <field name="header" id="1" type="feedHeader"/>
    <field name="bidPrice" id="2" type="optionalPrice"/>
    <field name="bidQuantity" id="3" type="quantity"/>
    <field name="askPrice" id="4" type="optionalPrice"/>
    <field name="askQuantity" id="5" type="quantity"/>
    <field name="bidOrders" id="6" type="count32"/>
    <field name="askOrders" id="7" type="count32"/>
  </sbe:message>
  <sbe:message name="FeedLevel" id="421" description="L2: the current state of a price level.">
    <field name="header" id="1" type="feedHeader"/>
    <field name="price" id="2" type="price"/>
    <field name="quantity" id="3" type="quantity" description="The total displayed quantity, saturating at Long.MAX_VALUE; 0 removes the level."/>
    <field name="orders" id="4" type="count32"/>
    <field name="side" id="5" type="Side"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
  </sbe:message>
  <sbe:message name="FeedOrderAdded" id="422" description="L3: an order joins the end of its price level.">
    <?everbook customers?>
    <field name="header" id="1" type="feedHeader"/>
    <field name="displayId" id="2" type="id64" description="The execution id of the owner's event with which the order joined the book. It increases along a level, and changes when the order loses priority."/>
    <field name="price" id="3" type="price"/>
    <field name="quantity" id="4" type="quantity" description="The displayed quantity."/>
    <field name="side" id="5" type="Side"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
    <field name="pad3" id="8" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedOrderReduced" id="423" description="L3: an order's displayed quantity decreases, and it keeps its priority.">
    <?everbook customers?>
    <field name="header" id="1" type="feedHeader"/>
    <field name="displayId" id="2" type="id64"/>
    <field name="quantity" id="3" type="quantity" description="The new displayed quantity."/>
    <field name="tradeId" id="4" type="id64" description="The trade that caused the change; otherwise 0."/>
  </sbe:message>
  <sbe:message name="FeedOrderRemoved" id="424" description="L3: an order leaves the displayed book.">
    <?everbook customers?>
    <field name="header" id="1" type="feedHeader"/>
    <field name="displayId" id="2" type="id64"/>
    <field name="tradeId" id="3" type="id64" description="The trade that caused the change; otherwise 0."/>
  </sbe:message>

  <!--
    The state that a market data publisher saves in a file, so that it need not restart from the journal's first record.
    These messages are never sent. Each part of the file is a FeedSaved followed by messages.

    Each instrument has FeedInstrument, FeedState, FeedStatistics, the latest FeedAuction if any, FeedSavedInstrument,
    and its FeedSavedOrders, with bids before offers and in priority order. FeedSavedTrades follow, oldest first. They
    are the trades that can still be busted, which the saved FeedStatistics exclude. The file ends with the Xxh64 hash
    of all preceding bytes.
  -->
  <sbe:message name="FeedSaved" id="430" description="The header of one part of a publisher's saved state.">
    <field name="sequence" id="1" type="id64" description="The sequence of the last record that the state includes."/>
    <field name="chain" id="2" type="hash64" description="Checksum of that record."/>
    <field name="timeNs" id="3" type="timeNs" description="Engine time of that record."/>
    <field name="epoch" id="4" type="id64"/>
    <field name="topPacket" id="5" type="count64" description="Newest packet of the channel TOP."/>
    <field name="levelsPacket" id="6" type="count64"/>
    <field name="ordersPacket" id="7" type="count64"/>
    <field name="topGeneration" id="8" type="count64" description="First packet of this generation on the channel TOP."/>
    <field name="levelsGeneration" id="9" type="count64"/>
    <field name="ordersGeneration" id="10" type="count64"/>
    <field name="partition" id="11" type="id32"/>
    <field name="length" id="12" type="count32" description="The length of this part in bytes, including the header."/>
  </sbe:message>
  <sbe:message name="FeedSavedInstrument" id="431" description="An instrument's message numbers in a publisher's saved state.">
    <field name="topSequence" id="1" type="count64" description="The instrument's latest message number on the channel TOP."/>
    <field name="levelsSequence" id="2" type="count64"/>
    <field name="ordersSequence" id="3" type="count64"/>
    <field name="instrument" id="4" type="id32"/>
    <field name="pad1" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedSavedOrder" id="432" description="A displayed order in a publisher's saved state.">
    <field name="orderId" id="1" type="id64"/>
    <field name="displayId" id="2" type="id64"/>
    <field name="price" id="3" type="price"/>
    <field name="quantity" id="4" type="quantity"/>
    <field name="instrument" id="5" type="id32"/>
    <field name="side" id="6" type="Side"/>
    <field name="pad1" id="7" type="pad8"/>
    <field name="pad2" id="8" type="pad16"/>
  </sbe:message>
  <sbe:message name="FeedSavedBustWindow" id="436" sinceVersion="2" description="Precedes the trades if the window is not the default.">
    <field name="trades" id="1" type="count32"/>
    <field name="pad1" id="2" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedSavedTrade" id="433" sinceVersion="2" description="A trade of the bust window in a publisher's saved state.">
    <field name="tradeId" id="1" type="id64"/>
    <field name="price" id="2" type="price"/>
    <field name="quantity" id="3" type="quantity" description="0: it was busted, or booked outside the book."/>
    <field name="timeNs" id="4" type="timeNs" description="Engine time of its record."/>
    <field name="instrument" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>

  <!--
    Drop copy (DRP-1). A subscription is a series of reports about the orders that match its filter, and can start at
    any execution id. Each report links to the previous one, so that a receiver can detect a gap. Apart from that link,
    a report depends only on the journal.
  -->
  <sbe:message name="ExecutionReport" id="450" description="Reports one event of one order, or a rejected command.">
    <field name="executionId" id="1" type="id64" description="The event's execution id, from which a subscription can start."/>
    <field name="previousExecutionId" id="2" type="id64" description="The execution id of the subscription's previous report. For its first report, the requested start minus one."/>
    <field name="sequence" id="3" type="id64" description="The sequence of the record."/>
    <field name="timeNs" id="4" type="timeNs" description="Engine time of the record."/>
    <field name="eventNumber" id="5" type="count64" description="The event's number within the session."/>
    <field name="commandNumber" id="6" type="count64" description="The number of the session's own command that caused the event; otherwise 0."/>
    <field name="orderId" id="7" type="id64" description="0 where a rejected command named none."/>
    <field name="clientOrderId" id="8" type="clientOrderId"/>
    <field name="tradeId" id="9" type="id64" description="The trade on TRADE, SETTLED, BUSTED and CORRECTED; otherwise 0."/>
    <field name="price" id="10" type="optionalPrice" description="The order's limit, on NEW, AMENDED, CANCELLED and EXPIRED; null where it has none."/>
    <field name="quantity" id="11" type="optionalQuantity" description="The order's total quantity; null on REJECTED and on the report types that schema version 2 added."/>
    <field name="leavesQuantity" id="12" type="quantity" description="The open quantity; 0 on the report types that schema version 2 added, except PREVENTED."/>
    <field name="executedQuantity" id="13" type="quantity" description="The cumulative executed quantity, including this event; 0 on the report types that schema version 2 added."/>
    <field name="lastPrice" id="14" type="optionalPrice" description="The price of the trade, the triggering trade or the prevented match. On CORRECTED it is the new price, and otherwise null."/>
    <field name="lastQuantity" id="15" type="quantity" description="The quantity that this event traded, cancelled, expired, prevented or busted; otherwise 0."/>
    <field name="instrument" id="16" type="id32"/>
    <field name="session" id="17" type="id32" description="The session that owns the order."/>
    <field name="participant" id="18" type="id32" description="The participant of that session, or of the account if an extension requested the order."/>
    <field name="initiator" id="19" type="id32" description="The session whose command caused the event, if it is the owner or an operator. It is 0 for a timer and for another trader's command, as on TRADE."/>
    <field name="execType" id="20" type="ExecType"/>
    <field name="side" id="21" type="Side" presence="optional" description="Null on REJECTED."/>
    <field name="liquidity" id="22" type="Liquidity" presence="optional" description="Null except on TRADE and PREVENTED."/>
    <field name="endReason" id="23" type="EndReason" presence="optional" description="Null except on CANCELLED and EXPIRED."/>
    <field name="reason" id="24" type="Reason" description="NONE except on REJECTED."/>
    <field name="pad1" id="25" type="pad8"/>
    <field name="commandTemplate" id="26" type="templateNumber" description="The template id of the rejected command; otherwise 0."/>
    <field name="fee" id="27" type="count64" sinceVersion="2" description="The fee on SETTLED, in units of the asset. A negative fee is a rebate."/>
    <field name="asset" id="28" type="id32" sinceVersion="2" description="The asset of the fee on SETTLED; otherwise 0."/>
    <field name="account" id="29" type="optionalId32" sinceVersion="2" description="The order's account; 0 for none. It is null if the order precedes the journal's first record or closed long ago."/>
  </sbe:message>
  <sbe:message name="DropCopyHeartbeat" id="451" description="Is sent on an idle subscription, so that the receiver can detect the loss of the last reports. One also precedes each BalanceChanged or ExtensionEvent in the same message, and links it to the previous report.">
    <field name="lastExecutionId" id="1" type="id64" description="The execution id of the last report, or the id to which the first report would link."/>
    <field name="throughExecutionId" id="2" type="id64" description="The subscription is complete up to this value."/>
    <field name="sequence" id="3" type="id64" description="The subscription is complete up to this value."/>
    <field name="timeNs" id="4" type="timeNs" description="Engine time of that record."/>
    <field name="epoch" id="5" type="id64"/>
  </sbe:message>
  <sbe:message name="DropCopyRequest" id="452" description="Starts a subscription, or restarts it after a gap.">
    <?everbook name.pad1=options?>
    <field name="fromExecutionId" id="1" type="id64" description="The first execution id requested, from 1."/>
    <field name="participant" id="2" type="id32" description="The firm; 0: every firm."/>
    <field name="session" id="3" type="id32" description="0: every session of the firm."/>
    <field name="account" id="4" type="id32" sinceVersion="2" description="The account; 0 or absent for all orders, including those without an account. Reports with an unknown account pass every account filter."/>
    <field name="pad1" id="5" type="pad32" sinceVersion="2" description="The sum of 1 to receive balance changes, 2 to receive the events of extensions, and 4 if the receiver decodes the enumerated values that extensions use. The field was padding in an earlier release and keeps that name."/>
  </sbe:message>
  <sbe:message name="DropCopyRefused" id="453" description="Reports that a subscription was refused or has ended.">
    <field name="fromExecutionId" id="1" type="id64" description="The value from the request."/>
    <field name="firstSequence" id="2" type="id64" description="The oldest record in the journal; 0 if there is none."/>
    <field name="participant" id="3" type="id32" description="The value from the request."/>
    <field name="session" id="4" type="id32" description="The value from the request."/>
    <field name="result" id="5" type="QueryResult" description="NOT_AUTHORISED, or FORGOTTEN if the journal no longer holds the required records."/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
    <field name="account" id="8" type="id32" description="The value from the request; 0 in schema version 1."/>
  </sbe:message>
  <sbe:message name="ReportedOrder" id="454" sinceVersion="2" description="The order's state after the event. It follows every ExecutionReport in the same message, except from older publishers.">
    <field name="leavesQuantity" id="1" type="optionalQuantity" description="The open quantity (FIX tag 151); 0 for a closed or rejected order; null if unknown."/>
    <field name="executedQuantity" id="2" type="optionalQuantity" description="The cumulative executed quantity, including busted trades (FIX tag 14); null if unknown."/>
    <field name="side" id="3" type="Side" presence="optional" description="The side; null if unknown. Values are unknown if the order precedes the journal's first record or closed long ago, or if a rejected command gave no order id."/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
    <field name="pad3" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="DropCopyBeginning" id="455" sinceVersion="2" description="Gives the earliest possible start. It follows a DropCopyRefused in the same message, except from older publishers.">
    <field name="firstExecutionId" id="1" type="id64" description="The oldest execution id from which a subscription can start; 0 if there is none or it is withheld."/>
  </sbe:message>

  <!-- Queries to a site's outcome store, outside the log: OUT-1 -->
  <sbe:message name="OutcomeQuery" id="310" description="Requests the outcome of a command.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="logonSequence" id="3" type="id64" description="The sequence of the LogonAccepted under which the command was sent. If it is 0, the status is never NEVER_SEQUENCED."/>
    <field name="requiredSequence" id="4" type="id64" description="The sequence that the store must have reached; 0 for no requirement."/>
    <field name="timeoutNs" id="5" type="count64" description="How long the store waits for that sequence before it returns LAGGING."/>
    <field name="session" id="6" type="id32"/>
    <field name="pad1" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="OrderQuery" id="311" description="Requests an order's status.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="orderId" id="2" type="id64" description="The order's id; 0 selects the session's newest order with the client order id."/>
    <field name="clientOrderId" id="3" type="clientOrderId"/>
    <field name="requiredSequence" id="4" type="id64" description="The sequence that the store must have reached; 0 for no requirement."/>
    <field name="timeoutNs" id="5" type="count64" description="How long the store waits for that sequence before it returns LAGGING."/>
    <field name="session" id="6" type="id32"/>
    <field name="pad1" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="TradeQuery" id="312" description="Requests the details of a trade.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="tradeId" id="2" type="id64"/>
    <field name="requiredSequence" id="3" type="id64" description="The sequence that the store must have reached; 0 for no requirement."/>
    <field name="timeoutNs" id="4" type="count64" description="How long the store waits for that sequence before it returns LAGGING."/>
    <field name="instrument" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="OutcomeAnswer" id="320" description="The outcome of a command as of its own record. Use OrderQuery for the order's later state. Fields that do not apply are 0.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="sequence" id="2" type="id64" description="The sequence that the store had reached."/>
    <field name="firstSequence" id="16" type="id64" description="The first record from which the store was built, before which it knows nothing; 0 if there is no store."/>
    <field name="commandNumber" id="3" type="count64"/>
    <field name="decidedSequence" id="4" type="id64"/>
    <field name="decidedTimeNs" id="5" type="timeNs"/>
    <field name="orderId" id="6" type="id64" description="The order that the command created or referred to; otherwise 0."/>
    <field name="digest" id="7" type="hash64" description="The digest of the command that was decided under this number, by which a client can recognise it."/>
    <field name="session" id="8" type="id32"/>
    <field name="commandTemplate" id="9" type="templateNumber"/>
    <field name="result" id="10" type="QueryResult"/>
    <field name="status" id="11" type="OutcomeStatus"/>
    <field name="reason" id="12" type="Reason" description="The reject reason; NONE unless the status is REJECTED."/>
    <field name="pad1" id="13" type="pad8"/>
    <field name="pad2" id="14" type="pad16"/>
    <field name="pad3" id="15" type="pad32"/>
  </sbe:message>
  <sbe:message name="OrderAnswer" id="321" description="The status of an order. Its fields are 0 unless the result is ANSWERED.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="sequence" id="2" type="id64" description="The sequence that the store had reached."/>
    <field name="firstSequence" id="25" type="id64" description="The first record from which the store was built, before which it knows nothing; 0 if there is no store."/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId" description="The order's latest client order id."/>
    <field name="price" id="5" type="optionalPrice" description="The limit price; null for a market order."/>
    <field name="quantity" id="6" type="quantity" description="The total as entered or last amended, less self-trade decrements. It is the sum of the executed, open, and cancelled or expired quantities."/>
    <field name="executedQuantity" id="7" type="quantity"/>
    <field name="openQuantity" id="8" type="quantity"/>
    <field name="averagePrice" id="9" type="optionalPrice" description="The average execution price including corrections, rounded down. It is null before the first execution, and if the journal no longer holds all executions."/>
    <field name="averageRemainder" id="10" type="count64" description="The exact average price is averagePrice plus this value divided by executedQuantity."/>
    <field name="lastExecutionId" id="11" type="id64" description="The execution id of the latest event that changed this status."/>
    <field name="acceptedSequence" id="12" type="id64" description="The record that accepted the order; 0 if the journal no longer holds it."/>
    <field name="lastSequence" id="13" type="id64" description="The latest record that concerns the order."/>
    <field name="lastTimeNs" id="14" type="timeNs" description="The engine time of that record."/>
    <field name="session" id="15" type="id32"/>
    <field name="instrument" id="16" type="id32"/>
    <field name="result" id="17" type="QueryResult"/>
    <field name="status" id="18" type="OutcomeStatus"/>
    <field name="endReason" id="19" type="EndReason" presence="optional" description="The end reason for CANCELLED and EXPIRED; otherwise null."/>
    <field name="side" id="20" type="Side" presence="optional"/>
    <field name="orderType" id="21" type="OrderType" presence="optional" description="The order's type. It and the time in force are null if the journal no longer holds them."/>
    <field name="timeInForce" id="22" type="TimeInForce" presence="optional"/>
    <field name="execInst" id="23" type="ExecInst"/>
    <field name="pad1" id="24" type="pad8"/>
  </sbe:message>
  <sbe:message name="TradeAnswer" id="322" description="The details of a trade. The order and session of another participant's side are 0. All details are 0 unless the result is ANSWERED.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="sequence" id="2" type="id64" description="The sequence that the store had reached."/>
    <field name="firstSequence" id="16" type="id64" description="The first record from which the store was built, before which it knows nothing; 0 if there is no store."/>
    <field name="tradeId" id="3" type="id64"/>
    <field name="price" id="4" type="price"/>
    <field name="quantity" id="5" type="quantity"/>
    <field name="tradeSequence" id="6" type="id64"/>
    <field name="tradeTimeNs" id="7" type="timeNs"/>
    <field name="aggressorOrderId" id="8" type="id64" description="The taker's order, or in an auction the buyer's."/>
    <field name="makerOrderId" id="9" type="id64" description="The maker's order, or in an auction the seller's."/>
    <field name="aggressorSession" id="10" type="id32"/>
    <field name="makerSession" id="11" type="id32"/>
    <field name="instrument" id="12" type="id32"/>
    <field name="aggressorSide" id="13" type="Side" presence="optional" description="The taker's side; null for an auction or off-book trade."/>
    <field name="result" id="14" type="QueryResult"/>
    <field name="busted" id="15" type="pad8" description="1 if the trade was busted. A correction changes the price instead."/>
    <field name="pad1" id="17" type="pad8"/>
  </sbe:message>
</sbe:messageSchema>
