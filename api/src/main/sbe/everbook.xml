<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  The one schema of Everbook: commands, events, journal records, snapshot records, inquiries to a site.

  Prices are counts of the instrument's price unit, quantities counts of its quantity unit; a tick and a lot are whole
  numbers of those units. Times are nanoseconds since the epoch. Integers are little endian, fields are aligned to 8.

  semanticType of a command names the roles that may send it, any one of which suffices; LOG is the log itself and SITE a
  site of the cluster over a connection of its own, and no session can be either. GATEWAY is a gateway, outside its sessions.
  Template ids: commands 1 to 99, events 100 to 199, snapshot 200 to 299, inquiries 300 to 399,
  market data 400 to 449, drop copy 450 to 469. A number, once given, is never given again.

  Version 2 adds messages, values of enums, and fields at the end of blocks or in place of padding that was always 0.
  Who knows version 1 alone skips what it doesn't know by the block length that each message names.

  What waits for a logic version is added to version 2, and raises semanticVersion: an older site refuses every command
  of a higher version, and the sites' journals, which hold the version of each event, must stay equal.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="io.everbook.protocol" id="17730" version="2"
                   semanticVersion="1.2" description="Everbook" byteOrder="littleEndian">
  <types>
    <composite name="messageHeader" description="Opens every message.">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="varDataEncoding">
      <type name="length" primitiveType="uint32" maxValue="65536"/>
      <type name="varData" primitiveType="uint8" length="0"/>
    </composite>

    <composite name="commandHeader"
               description="Opens the block of every command. The digest covers what follows 'reserved', and the template id.">
      <type name="sendTimeNs" primitiveType="int64" description="The sender's clock; informative."/>
      <type name="commandNumber" primitiveType="int64" description="The session's own count, from 1; 0 on commands outside the count."/>
      <type name="session" primitiveType="int32"/>
      <type name="partition" primitiveType="uint16"/>
      <type name="reserved" primitiveType="uint16"/>
      <type name="instrument" primitiveType="int32" description="0 where a command concerns none, or all."/>
      <type name="reserved2" primitiveType="int32" description="On a Logon, the newest generation that the client knows; else 0."/>
      <type name="validUntilNs" primitiveType="int64" description="Inclusive, judged by engine time; 0: no limit."/>
    </composite>

    <composite name="eventHeader" description="Opens the block of every event.">
      <type name="sequence" primitiveType="int64" description="Of the command that caused it."/>
      <type name="timeNs" primitiveType="int64" description="Engine time of that command."/>
      <type name="executionId" primitiveType="int64" description="Counts the partition's numbered events from 1; 0 on a signal."/>
      <type name="eventNumber" primitiveType="int64" description="Counts the session's events from 1; 0 on a signal, which goes to the connection that sent the command and is never replayed."/>
      <type name="previousSequence" primitiveType="int64" description="Sequence of the session's previous numbered event; 0 for its first, and on a signal."/>
      <type name="session" primitiveType="int32" description="Whom it is for."/>
      <type name="partition" primitiveType="uint16"/>
      <ref name="flags" type="EventFlags"/>
      <type name="reserved" primitiveType="uint8"/>
    </composite>

    <composite name="clientOrderId" description="16 bytes, fits a UUID; all zero: none.">
      <type name="high" primitiveType="int64"/>
      <type name="low" primitiveType="int64"/>
    </composite>

    <composite name="recordHeader" description="Opens a record of the journal; command, events and checksum follow.">
      <type name="sequence" primitiveType="int64"/>
      <type name="epoch" primitiveType="int64" description="Generation in the upper 16 bits, leadership term below."/>
      <type name="timeNs" primitiveType="int64"/>
      <type name="logPosition" primitiveType="int64" description="Of the newest log message whose position the service is told, this one included; 0 without a log."/>
      <type name="connection" primitiveType="int64" description="That delivered the command; 0: the log itself."/>
      <type name="firstExecutionId" primitiveType="int64"/>
      <type name="commandLength" primitiveType="int32"/>
      <type name="eventsLength" primitiveType="int32"/>
      <type name="eventCount" primitiveType="int32"/>
      <type name="reserved" primitiveType="int32"/>
    </composite>

    <composite name="orderLeg" description="An order of a list.">
      <type name="clientOrderIdHigh" primitiveType="int64"/>
      <type name="clientOrderIdLow" primitiveType="int64"/>
      <type name="price" primitiveType="int64" presence="optional" description="Null on a market order."/>
      <type name="stopPrice" primitiveType="int64" presence="optional" description="Null but on a stop or a take-profit."/>
      <type name="quantity" primitiveType="int64"/>
      <ref name="side" type="Side"/>
      <ref name="orderType" type="OrderType"/>
      <ref name="timeInForce" type="TimeInForce"/>
      <ref name="execInst" type="ExecInst"/>
      <type name="reserved" primitiveType="int32"/>
    </composite>

    <composite name="quote" description="Both sides of a quote in one instrument; a quantity of 0: none on that side.">
      <type name="bidPrice" primitiveType="int64"/>
      <type name="bidQuantity" primitiveType="int64"/>
      <type name="askPrice" primitiveType="int64"/>
      <type name="askQuantity" primitiveType="int64"/>
      <type name="instrument" primitiveType="int32" description="0: no quote, and none after it."/>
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
    <type name="siteSet" primitiveType="int32" description="A bit for each site, by its id."/>
    <type name="pad8" primitiveType="uint8"/>
    <type name="pad16" primitiveType="uint16"/>
    <type name="pad32" primitiveType="int32"/>

    <enum name="Side" encodingType="uint8" description="FIX 54.">
      <validValue name="BUY">1</validValue>
      <validValue name="SELL">2</validValue>
    </enum>
    <enum name="OrderType" encodingType="uint8" description="FIX 40.">
      <validValue name="MARKET">1</validValue>
      <validValue name="LIMIT">2</validValue>
      <validValue name="STOP" sinceVersion="2" description="STP-1: a market order once a trade is at the stop price or beyond.">3</validValue>
      <validValue name="STOP_LIMIT" sinceVersion="2">4</validValue>
      <validValue name="MARKET_IF_TOUCHED" sinceVersion="2" description="STP-1, take-profit: a market order once a trade is at the stop price or better.">10</validValue>
      <validValue name="LIMIT_IF_TOUCHED" sinceVersion="2">11</validValue>
      <validValue name="TRAILING_STOP" sinceVersion="2" description="TRL-1.">12</validValue>
      <validValue name="TRAILING_STOP_LIMIT" sinceVersion="2">13</validValue>
      <validValue name="PEGGED" sinceVersion="2" description="PEG-1: a limit order at a price fixed at entry.">14</validValue>
    </enum>
    <enum name="TimeInForce" encodingType="uint8" description="FIX 59.">
      <validValue name="DAY" sinceVersion="2" description="Expires when the instrument closes.">0</validValue>
      <validValue name="GTC">1</validValue>
      <validValue name="AT_OPEN" sinceVersion="2" description="Trades in the opening auction or expires.">2</validValue>
      <validValue name="IOC">3</validValue>
      <validValue name="FOK">4</validValue>
      <validValue name="GTD" sinceVersion="2" description="Expires at its expiry time.">6</validValue>
      <validValue name="AT_CLOSE" sinceVersion="2" description="Trades in the closing auction or expires.">7</validValue>
    </enum>
    <enum name="InstrumentState" encodingType="uint8" description="FIX 340 in spirit; STA-1.">
      <validValue name="PRE_OPEN" sinceVersion="2" description="Collects orders.">1</validValue>
      <validValue name="OPENING_AUCTION" sinceVersion="2" description="A call that opens, or re-opens after a halt or a breaker.">2</validValue>
      <validValue name="CONTINUOUS">3</validValue>
      <validValue name="HALTED">4</validValue>
      <validValue name="CANCEL_ONLY">5</validValue>
      <validValue name="POST_ONLY" sinceVersion="2">6</validValue>
      <validValue name="LIMIT_ONLY" sinceVersion="2">7</validValue>
      <validValue name="CLOSING_AUCTION" sinceVersion="2">8</validValue>
      <validValue name="CLOSED" sinceVersion="2">9</validValue>
    </enum>
    <enum name="Liquidity" encodingType="uint8" description="FIX 851.">
      <validValue name="MAKER">1</validValue>
      <validValue name="TAKER">2</validValue>
      <validValue name="AUCTION" sinceVersion="2">4</validValue>
    </enum>
    <set name="ExecInst" encodingType="uint8" description="FIX 18.">
      <choice name="postOnly">0</choice>
      <choice name="slide" description="PST-1: a post-only order that would trade is priced one tick inside instead.">1</choice>
      <choice name="restAtProtection" description="MKT-2: what is left rests at the protection price instead of expiring.">2</choice>
      <choice name="special" description="On events: OrderInstructions follows, and OrderDisplayed tells when and how much of the order shows.">3</choice>
      <choice name="reduceOnly" description="RED-1, since logic version 4: it makes a position smaller, and never turns it round.">4</choice>
      <choice name="follows" description="PEG-2, since logic version 4: a pegged order moves with the market.">5</choice>
    </set>
    <enum name="SelfTradePrevention" encodingType="uint8" description="SMP-1: what happens where both sides of a match would belong together. The taker's mode decides.">
      <validValue name="NONE">0</validValue>
      <validValue name="CANCEL_NEWEST">1</validValue>
      <validValue name="CANCEL_OLDEST">2</validValue>
      <validValue name="CANCEL_BOTH">3</validValue>
      <validValue name="DECREMENT">4</validValue>
    </enum>
    <enum name="PegPrice" encodingType="uint8" description="FIX 1094, PEG-1.">
      <validValue name="MARKET" description="The best opposite price.">4</validValue>
      <validValue name="PRIMARY" description="The best price of the order's own side.">5</validValue>
      <validValue name="MID" sinceVersion="2" description="Since logic version 4: halfway between the best bid and the best offer.">2</validValue>
    </enum>
    <enum name="CancelReplaceMode" encodingType="uint8" description="REP-1: what becomes of the new order where the old one can't be cancelled.">
      <validValue name="STOP_ON_FAILURE" description="It is rejected for the same reason.">1</validValue>
      <validValue name="ALLOW_FAILURE" description="It is entered all the same.">2</validValue>
    </enum>
    <enum name="CallPrices" encodingType="uint8" description="AUC-4: which prices a call considers.">
      <validValue name="LIMITS" description="Those of its orders.">0</validValue>
      <validValue name="TICKS" description="Every tick between them, and on to the reference.">1</validValue>
    </enum>
    <enum name="CallTies" encodingType="uint8" description="AUC-4: among which prices the reference chooses, where some leave as much to buy as others to sell.">
      <validValue name="ALL" description="All of them.">0</validValue>
      <validValue name="TURN" description="From the highest that leaves buyers to the lowest that leaves sellers.">1</validValue>
    </enum>
    <composite name="instrumentTerms" description="An instrument's scale (SCL-1), tick table (TCK-1) and prices of calls (AUC-4). All 0: what it is defined with.">
      <type name="baseMultiplier" primitiveType="int64" description="Quantity times this, over baseDivisor, is units of the base asset."/>
      <type name="baseDivisor" primitiveType="int64"/>
      <type name="quoteMultiplier" primitiveType="int64" description="Price times quantity times this, over quoteDivisor, is units of the quote asset."/>
      <type name="quoteDivisor" primitiveType="int64"/>
      <type name="tickFrom" primitiveType="int64" length="20" description="Ascending: the price from which the tick of the same place holds."/>
      <type name="tickSize" primitiveType="int64" length="20" description="0: no row, and none after it."/>
      <type name="baseDecimals" primitiveType="uint8" description="What a unit of the base asset is: 8 for a satoshi."/>
      <type name="quoteDecimals" primitiveType="uint8"/>
      <ref name="callPrices" type="CallPrices"/>
      <ref name="callTies" type="CallTies"/>
      <type name="reserved" primitiveType="int32"/>
    </composite>
    <enum name="Contingency" encodingType="uint8" description="FIX 1385: how the orders of a list depend on each other.">
      <validValue name="OCO" description="Two legs; the first that trades or is elected cancels the other.">1</validValue>
      <validValue name="OTO" description="The first leg works; the second goes live once it has filled.">2</validValue>
      <validValue name="OTOCO" description="The first leg works; the others go live, as OCO, once it has filled.">3</validValue>
    </enum>
    <enum name="DisconnectPolicy" encodingType="uint8" description="COD-1: what the loss of a session's connection does to its orders.">
      <validValue name="KEEP">0</validValue>
      <validValue name="CANCEL">1</validValue>
      <validValue name="CANCEL_AFTER_GRACE">2</validValue>
    </enum>
    <enum name="Allocation" encodingType="uint8" description="ALC-1.">
      <validValue name="FIFO">1</validValue>
      <validValue name="PRO_RATA">2</validValue>
      <validValue name="TOP_PRO_RATA" description="The order that bettered the market first (before logic version 4: the oldest), then pro rata.">3</validValue>
    </enum>
    <set name="OrderLimitOptions" encodingType="uint8" description="SIZ-2 to SIZ-5: how an instrument's order limits apply.">
      <choice name="minimumsOnMarket">0</choice>
      <choice name="minNotionalOnAmend">1</choice>
      <choice name="closeBelowMinimums">2</choice>
      <choice name="feeWithinAmount">3</choice>
    </set>
    <set name="Roles" encodingType="uint8">
      <choice name="trader">0</choice>
      <choice name="risk">1</choice>
      <choice name="marketOps">2</choice>
      <choice name="system">3</choice>
    </set>
    <set name="EventFlags" encodingType="uint8">
      <choice name="terminal" description="The one terminal response of a decided command.">0</choice>
      <choice name="lastOfRecord">1</choice>
    </set>
    <enum name="EndReason" encodingType="uint8" description="Why an order ended other than by filling.">
      <validValue name="REQUESTED">1</validValue>
      <validValue name="MASS_CANCEL">2</validValue>
      <validValue name="AMENDED_BELOW_EXECUTED">3</validValue>
      <validValue name="IMMEDIATE_OR_CANCEL">4</validValue>
      <validValue name="FILL_OR_KILL">5</validValue>
      <validValue name="MARKET_REMAINDER">6</validValue>
      <validValue name="DAY_END" sinceVersion="2">7</validValue>
      <validValue name="GOOD_TILL_DATE" sinceVersion="2">8</validValue>
      <validValue name="MINIMUM_QUANTITY" sinceVersion="2" description="Less than its minimum could fill at once.">9</validValue>
      <validValue name="SELF_TRADE" sinceVersion="2">10</validValue>
      <validValue name="EXECUTION_BAND" sinceVersion="2">11</validValue>
      <validValue name="PROTECTION" sinceVersion="2">12</validValue>
      <validValue name="CIRCUIT_BREAKER" sinceVersion="2">13</validValue>
      <validValue name="AUCTION_REMAINDER" sinceVersion="2">14</validValue>
      <validValue name="CONTINGENCY" sinceVersion="2" description="Another order of its list ended it.">15</validValue>
      <validValue name="DISCONNECTED" sinceVersion="2">16</validValue>
      <validValue name="DEAD_MANS_SWITCH" sinceVersion="2">17</validValue>
      <validValue name="KILL_SWITCH" sinceVersion="2">18</validValue>
      <validValue name="MARKET_MAKER_PROTECTION" sinceVersion="2">19</validValue>
      <validValue name="REPLACED" sinceVersion="2" description="By the session's next quote.">20</validValue>
      <validValue name="INSTRUMENT_CHANGED" sinceVersion="2" description="It doesn't keep to the new filters.">21</validValue>
      <validValue name="INSTRUMENT_REMOVED" sinceVersion="2">22</validValue>
      <validValue name="WRONG_STATE" sinceVersion="2" description="Elected in a state that refuses its type.">23</validValue>
      <validValue name="INSUFFICIENT_BALANCE" sinceVersion="2">24</validValue>
      <validValue name="WOULD_NOT_REDUCE" sinceVersion="2" description="RED-1: nothing of the position is left for it.">25</validValue>
      <validValue name="NO_REFERENCE" sinceVersion="2" description="PEG-2: there is no price left that it could follow.">26</validValue>
      <validValue name="WORK_LIMIT" sinceVersion="2" description="WRK-3: it could not start within the limits of one record.">27</validValue>
    </enum>
    <enum name="CloseReason" encodingType="uint8" description="Why a connection closed, as the consensus module reports it.">
      <validValue name="UNKNOWN">0</validValue>
      <validValue name="CLIENT_ACTION">1</validValue>
      <validValue name="SERVICE_ACTION">2</validValue>
      <validValue name="TIMEOUT">3</validValue>
    </enum>
    <enum name="Reason" encodingType="uint8" description="Why a command was refused or rejected. Ordered as SEQ-2 checks them.">
      <validValue name="NONE">0</validValue>
      <validValue name="MESSAGE_TOO_SHORT" description="Shorter than its header or its block.">1</validValue>
      <validValue name="MESSAGE_TOO_LONG" description="Longer than its block, or than the engine's limit.">2</validValue>
      <validValue name="UNKNOWN_SCHEMA">3</validValue>
      <validValue name="UNSUPPORTED_VERSION">4</validValue>
      <validValue name="UNKNOWN_TEMPLATE">5</validValue>
      <validValue name="WRONG_PARTITION">6</validValue>
      <validValue name="UNKNOWN_SESSION">10</validValue>
      <validValue name="NOT_LOGGED_ON" description="No logon of this session on this connection, or a later one elsewhere fenced it.">11</validValue>
      <validValue name="WRONG_CREDENTIALS" description="The connection belongs to another participant, or its key doesn't open the session.">12</validValue>
      <validValue name="SEQUENCE_GAP" description="A go-back signal: send again from the expected number.">13</validValue>
      <validValue name="SEQUENCE_REUSED" description="A decided number came again with other content.">14</validValue>
      <validValue name="DECIDED_QUERY" description="Decided, but older than the window: ask the outcome store.">15</validValue>
      <validValue name="NOT_AUTHORISED" description="The session lacks the role the template names.">20</validValue>
      <validValue name="STALE" description="Sequenced after its valid-until.">21</validValue>
      <validValue name="UNKNOWN_INSTRUMENT">22</validValue>
      <validValue name="WRONG_STATE" description="The instrument's state takes no such command.">23</validValue>
      <validValue name="UNKNOWN_ORDER" description="No live order by that id in that instrument.">24</validValue>
      <validValue name="NOT_OWNER">25</validValue>
      <validValue name="DUPLICATE_CLIENT_ORDER_ID">26</validValue>
      <validValue name="MISSING_CLIENT_ORDER_ID">27</validValue>
      <validValue name="UNKNOWN_ACCOUNT" sinceVersion="2" description="No such account of the participant.">28</validValue>
      <validValue name="ACCOUNT_DISABLED" sinceVersion="2" description="KIL-1.">29</validValue>
      <validValue name="INVALID_FIELD" description="A field's value is outside its type or its stated range.">30</validValue>
      <validValue name="INVALID_COMBINATION" description="Fields that exclude each other, such as post-only with IOC.">31</validValue>
      <validValue name="PRICE_OFF_TICK">32</validValue>
      <validValue name="QUANTITY_OFF_LOT">33</validValue>
      <validValue name="PRICE_BELOW_MINIMUM">34</validValue>
      <validValue name="PRICE_ABOVE_MAXIMUM">35</validValue>
      <validValue name="QUANTITY_BELOW_MINIMUM">36</validValue>
      <validValue name="QUANTITY_ABOVE_MAXIMUM">37</validValue>
      <validValue name="NOTIONAL_OVERFLOW" description="Price times quantity does not fit 63 bits.">38</validValue>
      <validValue name="NOTIONAL_BELOW_MINIMUM" sinceVersion="2">39</validValue>
      <validValue name="ALREADY_DEFINED">40</validValue>
      <validValue name="UNKNOWN_PARTICIPANT">41</validValue>
      <validValue name="TOO_MANY" description="A bound of the engine is reached: orders, sessions, participants or instruments.">42</validValue>
      <validValue name="LOGIC_VERSION_UNSUPPORTED" description="Some site has not told the log that it knows that version, or that policy.">43</validValue>
      <validValue name="UNKNOWN_TRADE" sinceVersion="2" description="No such trade, or remembered no longer.">44</validValue>
      <validValue name="ILLEGAL_TRANSITION" sinceVersion="2" description="STA-2 has no such move between states.">45</validValue>
      <validValue name="NO_LIQUIDITY" description="A market order met an empty side.">50</validValue>
      <validValue name="POST_ONLY_WOULD_TRADE">51</validValue>
      <validValue name="WOULD_TRIGGER" sinceVersion="2" description="The last trade is already at its stop price or beyond.">52</validValue>
      <validValue name="PRICE_OUTSIDE_BAND" sinceVersion="2">53</validValue>
      <validValue name="THROTTLED" sinceVersion="2">54</validValue>
      <validValue name="INSUFFICIENT_BALANCE" sinceVersion="2">55</validValue>
      <validValue name="TOO_MANY_OPEN_ORDERS" sinceVersion="2" description="Of the account in the instrument.">56</validValue>
      <validValue name="MARKET_MAKER_PROTECTION" sinceVersion="2" description="It has triggered, and refuses quotes until it is set anew.">57</validValue>
      <validValue name="NO_REFERENCE" sinceVersion="2" description="There is no price to peg or to protect by.">58</validValue>
      <validValue name="RISK_REFUSED" sinceVersion="2" description="By the integrator's risk policy.">59</validValue>
      <validValue name="QUARANTINED" description="It broke an invariant, and the operators of all sites agreed to skip it.">60</validValue>
      <validValue name="AWAITS_APPROVAL" sinceVersion="2" description="It is carried out when a second person sends the same within an hour.">61</validValue>
      <validValue name="UNKNOWN_KEY" sinceVersion="2" description="The participant has no key of that name.">62</validValue>
      <validValue name="WOULD_LOCK_OUT" sinceVersion="2" description="It would end the sender's own key, or leave too few keys that can define others.">63</validValue>
      <validValue name="WOULD_NOT_REDUCE" sinceVersion="2" description="RED-1: the account has no position that the order could make smaller.">64</validValue>
      <validValue name="ASSET_UNITS_DIFFER" sinceVersion="2" description="SCL-2: another instrument counts one of the assets in other units.">65</validValue>
      <validValue name="SCALE_IN_USE" sinceVersion="2" description="SCL-1: the instrument has orders or trades by the scale that it has.">66</validValue>
      <validValue name="LOST" sinceVersion="2" description="What had this number was acknowledged, and lost with a quorum.">67</validValue>
      <validValue name="BUSY" sinceVersion="2" description="WRK-2: earlier work must finish first. Nothing has changed; send the command again.">68</validValue>
      <validValue name="WORK_LIMIT" sinceVersion="2" description="WRK-3: checking the order would read more of the book than one record may.">69</validValue>
      <validValue name="AMOUNT_OVERFLOW" sinceVersion="2" description="AST-2: the asset's outstanding amount would exceed 2^62, or a balance or position would not fit 63 bits.">70</validValue>
      <validValue name="OPEN_POSITIONS" sinceVersion="2" description="RSK-6: an account still has a position in the instrument.">71</validValue>
      <validValue name="ACCOUNT_IN_USE" sinceVersion="2" description="ACC-1: the account has an order, or is a session's default account.">80</validValue>
      <validValue name="ACCOUNT_NOT_EMPTY" sinceVersion="2" description="ACC-1: the account has a balance, a reserve or a position.">81</validValue>
      <validValue name="ACCOUNT_CLOSED" sinceVersion="2" description="ACC-1: an account of the trade has been closed since the trade.">82</validValue>
    </enum>
    <composite name="feedHeader" description="Opens the block of every market data message about an instrument.">
      <type name="instrumentSequence" primitiveType="int64" description="Counts the instrument's messages on the channel from 1; in a snapshot: of the last one it holds, on each message."/>
      <type name="instrument" primitiveType="int32"/>
      <type name="reserved" primitiveType="int32"/>
    </composite>
    <enum name="FeedChannel" encodingType="uint8" description="How deep a market data channel shows the books. Each counts its own packets and messages.">
      <validValue name="TOP" description="L1: the best bid and offer, and the day's statistics.">1</validValue>
      <validValue name="LEVELS" description="L2: every price level.">2</validValue>
      <validValue name="ORDERS" description="L3: every displayed order.">3</validValue>
    </enum>
    <enum name="StateReason" encodingType="uint8" description="Why an instrument is in its state.">
      <validValue name="NOT_TOLD" sinceVersion="2" description="By an event of version 1: an operator's command.">0</validValue>
      <validValue name="DEFINED" description="It has been since it was defined.">1</validValue>
      <validValue name="OPERATOR" description="A command of MARKET_OPS.">2</validValue>
      <validValue name="SCHEDULED" sinceVersion="2" description="Its time had come.">3</validValue>
      <validValue name="CIRCUIT_BREAKER" sinceVersion="2" description="BRK-1.">4</validValue>
      <validValue name="STOP_CASCADE" sinceVersion="2" description="STP-2: more stops were elected than a command may elect.">5</validValue>
      <validValue name="BAND" sinceVersion="2" description="AUC-1: the auction's price was outside the band, and the call goes on.">6</validValue>
      <validValue name="POLICY" sinceVersion="2" description="A policy failed or an amount overflowed where a trade was settled.">7</validValue>
      <validValue name="OUTAGE" sinceVersion="2" description="REO-1: halted until a plan re-opens it. FIX 340, 7.">8</validValue>
      <validValue name="REOPENING" sinceVersion="2" description="REO-2: a step of a plan.">9</validValue>
    </enum>
    <enum name="Steering" encodingType="uint8" description="REO-3.">
      <validValue name="HOLD" description="The present step lasts until further notice.">1</validValue>
      <validValue name="RESUME" description="The present step begins anew, and the plan goes on.">2</validValue>
      <validValue name="BACK" description="To the step before, which is held.">3</validValue>
      <validValue name="NEXT" description="To the next step, whatever time and conditions say.">4</validValue>
      <validValue name="OUTAGE" description="Halts as an outage does; a plan ends.">5</validValue>
    </enum>
    <enum name="DecreeKind" encodingType="uint8" description="What a site says to all.">
      <validValue name="NAME_HEIR" description="The target has the right to be promoted, if nobody had it, or the sender.">1</validValue>
      <validValue name="FORCE_HEIR" description="The same, whoever had it.">2</validValue>
      <validValue name="HAND_OVER" description="This generation ends here, and the target begins the next with those members.">3</validValue>
      <validValue name="OVERRIDE" description="An operator let the members start without word from those standbys, or removed those sites from the list.">4</validValue>
      <validValue name="OUTAGE" description="The members have started cold, and instruments wait for a plan.">5</validValue>
    </enum>
    <enum name="StandbyAction" encodingType="uint8" description="What an operator asks of one site.">
      <validValue name="PROMOTE" description="The quorum is gone: begin the next generation.">1</validValue>
      <validValue name="MOVE" description="Take over from members that run.">2</validValue>
      <validValue name="PASS_RIGHT" description="Pass the right to be promoted on.">3</validValue>
      <validValue name="OVERRIDE" description="Start without word from the standbys.">4</validValue>
      <validValue name="CHANGE_LIST" description="Put the SiteList in force that was sent just before.">5</validValue>
    </enum>
    <enum name="PolicyKind" encodingType="uint8" description="What a policy of the integrator decides.">
      <validValue name="RISK">1</validValue>
      <validValue name="FEES">2</validValue>
      <validValue name="ALLOCATION">3</validValue>
    </enum>
    <composite name="ancestry" description="The newest generations of a history, oldest first. Each array has one place per generation.">
      <type name="exchangeId" primitiveType="int64" description="The checksum of the first record; 0: not known."/>
      <type name="links" primitiveType="int64" description="How many places are used."/>
      <type name="generation" primitiveType="int32" length="12"/>
      <type name="marks" primitiveType="int32" length="12" description="Bit 0: it began with a planned move. Bit 1: none of its records was kept."/>
      <type name="sequence" primitiveType="int64" length="12" description="The last record that it kept of its parent."/>
      <type name="checksum" primitiveType="int64" length="12" description="The checksum of that record."/>
      <type name="promotedNs" primitiveType="int64" length="12" description="The time of its promotion; 0: none, or not known."/>
    </composite>
    <type name="policyName" primitiveType="char" length="32" characterEncoding="US-ASCII" description="As the engine's configuration names it, cut to 32 characters."/>
    <type name="keyName" primitiveType="char" length="32" characterEncoding="US-ASCII" description="Of the person or the program that holds a key: letters, digits and . _ @ -, a letter or digit first."/>
    <type name="keyText" primitiveType="char" length="128" characterEncoding="US-ASCII"/>
    <type name="keySessions" primitiveType="int32" length="16"/>
    <type name="explanation" primitiveType="char" length="256" characterEncoding="UTF-8"/>
    <set name="KeyRights" encodingType="uint8" description="What a key opens. The first four are Roles: it opens no session that has a role which it lacks.">
      <choice name="trader">0</choice>
      <choice name="risk">1</choice>
      <choice name="marketOps">2</choice>
      <choice name="system">3</choice>
      <choice name="dropCopy">4</choice>
      <choice name="status">5</choice>
      <choice name="gateway" description="Sessions of every participant.">6</choice>
      <choice name="journal" description="Every record, in place of events. Since logic version 5.">7</choice>
    </set>
    <enum name="AuctionStage" encodingType="uint8" description="What a FeedAuction tells.">
      <validValue name="INDICATIVE" description="What the call would do if it ended now.">1</validValue>
      <validValue name="UNCROSSED" description="What it did when it ended; its trades follow.">2</validValue>
    </enum>
    <set name="FeedFlags" encodingType="uint8">
      <choice name="endOfEvent" description="The last packet of its record: the books are as they stood after that record.">0</choice>
    </set>
    <enum name="ExecType" encodingType="uint8" description="What an execution report tells; FIX 150 in spirit.">
      <validValue name="NEW">1</validValue>
      <validValue name="TRADE">2</validValue>
      <validValue name="AMENDED">3</validValue>
      <validValue name="CANCELLED">4</validValue>
      <validValue name="EXPIRED">5</validValue>
      <validValue name="REJECTED">6</validValue>
      <validValue name="TRIGGERED" sinceVersion="2" description="A stop or a pending order went live.">7</validValue>
      <validValue name="PREVENTED" sinceVersion="2" description="SMP-1: it met an order that belongs together with it.">8</validValue>
      <validValue name="SETTLED" sinceVersion="2" description="FEE-1: the fee of the trade that was reported before.">9</validValue>
      <validValue name="BUSTED" sinceVersion="2" description="BST-1: the trade is none.">10</validValue>
      <validValue name="CORRECTED" sinceVersion="2" description="BST-1: the trade has another price.">11</validValue>
    </enum>
    <enum name="OutcomeStatus" encodingType="uint8" description="OUT-1; FIX 39 in spirit. Of a command, or of an order.">
      <validValue name="PENDING" description="Decided by no record up to the answer's sequence.">0</validValue>
      <validValue name="NEW" description="The order rests, or the command's order was accepted.">1</validValue>
      <validValue name="PARTIALLY_FILLED">2</validValue>
      <validValue name="FILLED">3</validValue>
      <validValue name="CANCELLED">4</validValue>
      <validValue name="EXPIRED">5</validValue>
      <validValue name="PREVENTED" description="Self-trade prevention took off what was open of the order (DECREMENT).">6</validValue>
      <validValue name="TRIGGERED" description="The order was a stop or a pending one and went live; nothing of it has traded.">7</validValue>
      <validValue name="AMENDED" description="Of an amend alone: its order is NEW, PARTIALLY_FILLED or over.">8</validValue>
      <validValue name="REJECTED">9</validValue>
      <validValue name="NEVER_SEQUENCED" description="A later logon in the log fenced the one it was sent under: it was not decided and never will be.">10</validValue>
      <validValue name="DONE" description="A command that concerns no single order was accepted.">11</validValue>
    </enum>
    <enum name="QueryResult" encodingType="uint8">
      <validValue name="ANSWERED">1</validValue>
      <validValue name="LAGGING" description="The store has not reached the sequence that the answer needs; it is at the answer's sequence.">2</validValue>
      <validValue name="UNKNOWN" description="No such session, order or trade up to the answer's sequence, or kept no longer, or not told of, or not whose it is, since the store's first record.">3</validValue>
      <validValue name="FORGOTTEN" description="Decided, but kept no longer, or before the store's first record.">4</validValue>
      <validValue name="NOT_AUTHORISED" description="It belongs to another participant.">5</validValue>
      <validValue name="INVALID" description="Not a query of this schema.">6</validValue>
    </enum>
  </types>

  <!-- Commands -->
  <sbe:message name="Logon" id="1" semanticType="ANY" description="Binds a session to the connection it comes on. Outside the count.">
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="TestRequest" id="2" semanticType="ANY" description="Asks for the session's last numbers. Outside the count.">
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="NewOrder" id="10" semanticType="TRADER">
    <field name="header" id="1" type="commandHeader"/>
    <field name="clientOrderId" id="2" type="clientOrderId"/>
    <field name="price" id="3" type="optionalPrice" description="Null on a market order."/>
    <field name="quantity" id="4" type="quantity"/>
    <field name="side" id="5" type="Side"/>
    <field name="orderType" id="6" type="OrderType"/>
    <field name="timeInForce" id="7" type="TimeInForce"/>
    <field name="execInst" id="8" type="ExecInst"/>
    <field name="account" id="9" type="id32" description="0: the session's own. Reserved in version 1."/>
  </sbe:message>
  <sbe:message name="CancelOrder" id="11" semanticType="TRADER">
    <field name="header" id="1" type="commandHeader"/>
    <field name="orderId" id="2" type="id64" description="0: the client order id names it."/>
    <field name="clientOrderId" id="3" type="clientOrderId"/>
  </sbe:message>
  <sbe:message name="AmendOrder" id="12" semanticType="TRADER" description="AMD-1, AMD-2.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="orderId" id="2" type="id64" description="0: the client order id names it."/>
    <field name="clientOrderId" id="3" type="clientOrderId"/>
    <field name="newClientOrderId" id="4" type="clientOrderId" description="All zero: keep."/>
    <field name="price" id="5" type="optionalPrice" description="Null: keep."/>
    <field name="quantity" id="6" type="optionalQuantity" description="The total, what has filled included. Null: keep."/>
  </sbe:message>
  <sbe:message name="MassCancel" id="13" semanticType="TRADER RISK MARKET_OPS SYSTEM" description="MAS-1, SEQ-5. Instrument 0: all.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="targetSession" id="2" type="id32" description="0: the sender's own. Another of the same participant needs RISK, any other MARKET_OPS or SYSTEM."/>
    <field name="side" id="3" type="Side" presence="optional" description="Null: both."/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
    <field name="account" id="6" type="id32" sinceVersion="2" description="0 or absent: every account."/>
    <field name="pad3" id="7" type="pad32" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="NewSpecialOrder" id="14" semanticType="TRADER" sinceVersion="2" description="A new order with what a plain one lacks.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="clientOrderId" id="2" type="clientOrderId"/>
    <field name="price" id="3" type="optionalPrice" description="Null on a type without a limit. On PEGGED, since logic version 4: how far it may go; null: anywhere."/>
    <field name="quantity" id="4" type="optionalQuantity" description="Null where quoteAmount is given."/>
    <field name="quoteAmount" id="5" type="optionalQuantity" description="MKT-3: what a market order spends or gains at most, in units of the quote asset; else null."/>
    <field name="stopPrice" id="6" type="optionalPrice" description="Of a stop or a take-profit; of a trailing stop, where it begins to follow, null: at once."/>
    <field name="displayQuantity" id="7" type="optionalQuantity" description="ICE-1: how much shows at a time. 0: HID-1, nothing. Null: everything."/>
    <field name="minQuantity" id="8" type="quantity" description="MIN-1. 0: none."/>
    <field name="expireTimeNs" id="9" type="timeNs" description="Of GTD, inclusive; else 0."/>
    <field name="protection" id="10" type="optionalPrice" description="MKT-2: how far from the best opposite price, or from the trigger, a market order may trade; null: as far as the band."/>
    <field name="pegOffset" id="11" type="count64" description="PEG-1: added to the price that the order is pegged to."/>
    <field name="trailing" id="12" type="count32" description="TRL-1: basis points, 1 to 9,999; else 0."/>
    <field name="account" id="13" type="id32" description="0: the session's own."/>
    <field name="side" id="14" type="Side"/>
    <field name="orderType" id="15" type="OrderType"/>
    <field name="timeInForce" id="16" type="TimeInForce"/>
    <field name="execInst" id="17" type="ExecInst"/>
    <field name="selfTradePrevention" id="18" type="SelfTradePrevention" presence="optional" description="Null: the session's mode."/>
    <field name="pegPrice" id="19" type="PegPrice" presence="optional" description="Null but on PEGGED."/>
    <field name="pad1" id="20" type="pad16"/>
  </sbe:message>
  <sbe:message name="NewOrderList" id="15" semanticType="TRADER" sinceVersion="2" description="OCO-1, OTO-1. All orders are of the header's instrument.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="contingency" id="2" type="Contingency"/>
    <field name="pad1" id="3" type="pad8"/>
    <field name="pad2" id="4" type="pad16"/>
    <field name="account" id="5" type="id32" description="0: the session's own."/>
    <field name="leg1" id="6" type="orderLeg" description="OCO: a limit order. OTO, OTOCO: the working order."/>
    <field name="leg2" id="7" type="orderLeg" description="OCO: the stop. OTO: the pending order. OTOCO: the pending limit order."/>
    <field name="leg3" id="8" type="orderLeg" description="OTOCO: the pending stop; else all zero."/>
  </sbe:message>
  <sbe:message name="AmendSpecialOrder" id="16" semanticType="TRADER" sinceVersion="2" description="AMD-1: what AmendOrder doesn't reach.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="orderId" id="2" type="id64" description="0: the client order id names it."/>
    <field name="clientOrderId" id="3" type="clientOrderId"/>
    <field name="newClientOrderId" id="4" type="clientOrderId" description="All zero: keep."/>
    <field name="price" id="5" type="optionalPrice" description="Null: keep, as all that follow."/>
    <field name="quantity" id="6" type="optionalQuantity"/>
    <field name="stopPrice" id="7" type="optionalPrice"/>
    <field name="displayQuantity" id="8" type="optionalQuantity"/>
    <field name="expireTimeNs" id="9" type="optionalQuantity"/>
    <field name="orderType" id="10" type="OrderType" presence="optional"/>
    <field name="timeInForce" id="11" type="TimeInForce" presence="optional"/>
    <field name="pad1" id="12" type="pad16"/>
    <field name="pad2" id="13" type="pad32"/>
  </sbe:message>
  <sbe:message name="MassQuote" id="17" semanticType="TRADER" sinceVersion="2" description="MMP-1: replaces the session's quotes in each instrument it names.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="quoteId" id="2" type="id64" description="Client order ids of its orders are (quoteId, twice the instrument) for the bid and one more for the offer."/>
    <field name="account" id="3" type="id32" description="0: the session's own."/>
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
  <sbe:message name="SetDeadMansSwitch" id="18" semanticType="TRADER" sinceVersion="2" description="DMS-1.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="timeoutNs" id="2" type="count64" description="Until the session's orders are cancelled, from this command on. 0: never."/>
  </sbe:message>
  <sbe:message name="SetMarketMakerProtection" id="19" semanticType="TRADER" sinceVersion="2" description="MMP-1, of the header's instrument; sets it anew where it has triggered.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="windowNs" id="2" type="count64" description="Rolling."/>
    <field name="quantityLimit" id="3" type="quantity" description="Traded by the session's quotes within the window. 0: no protection."/>
  </sbe:message>
  <sbe:message name="DefineParticipant" id="20" semanticType="SYSTEM">
    <field name="header" id="1" type="commandHeader"/>
    <field name="participant" id="2" type="id32"/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="DefineSession" id="21" semanticType="SYSTEM">
    <field name="header" id="1" type="commandHeader"/>
    <field name="newSession" id="2" type="id32"/>
    <field name="participant" id="3" type="id32"/>
    <field name="window" id="4" type="count32" description="Decided commands remembered, the in-flight limit: a power of two, 1 to 4,096."/>
    <field name="roles" id="5" type="Roles"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
  </sbe:message>
  <sbe:message name="DefineInstrument" id="22" semanticType="MARKET_OPS" description="INS-1. The header's instrument is the new one.">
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
  <sbe:message name="ChangeInstrumentState" id="23" semanticType="MARKET_OPS" description="STA-1.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="state" id="2" type="InstrumentState"/>
    <field name="pad1" id="3" type="pad8"/>
    <field name="pad2" id="4" type="pad16"/>
    <field name="pad3" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="ChangeLogicVersion" id="24" semanticType="MARKET_OPS SYSTEM" description="Design rule 20: the engine's rules from the next command on.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="logicVersion" id="2" type="count32" description="The present one plus one."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="ChangeInstrument" id="25" semanticType="MARKET_OPS" sinceVersion="2" description="INS-1: new filters. Orders that don't keep to them are cancelled.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="tickSize" id="2" type="price"/>
    <field name="lotSize" id="3" type="quantity"/>
    <field name="minPrice" id="4" type="price"/>
    <field name="maxPrice" id="5" type="price"/>
    <field name="minQuantity" id="6" type="quantity"/>
    <field name="maxQuantity" id="7" type="quantity"/>
  </sbe:message>
  <sbe:message name="ChangeInstrumentRules" id="26" semanticType="MARKET_OPS" sinceVersion="2">
    <field name="header" id="1" type="commandHeader"/>
    <field name="staticPrice" id="2" type="optionalPrice" description="BND-1: the reference before the first trade; null: none."/>
    <field name="minNotional" id="3" type="quantity" description="0: none."/>
    <field name="breakerBucketNs" id="4" type="count64" description="BRK-1."/>
    <field name="callNs" id="5" type="count64" description="How long a call lasts that the engine opens or extends."/>
    <field name="indicativeIntervalNs" id="6" type="count64" description="AUC-3: how often a call tells its indicative price. 0: never."/>
    <field name="minAllocation" id="7" type="quantity" description="ALC-2."/>
    <field name="entryBand" id="8" type="count32" description="BND-1: basis points. 0: none."/>
    <field name="executionBand" id="9" type="count32" description="BND-1: basis points. 0: none."/>
    <field name="breakerBand" id="10" type="count32" description="BRK-1: basis points. 0: no breaker."/>
    <field name="breakerBuckets" id="11" type="count32" description="BRK-1: 1 to 16."/>
    <field name="maxOpenOrders" id="12" type="count32" description="Of an account. 0: no limit."/>
    <field name="maxElections" id="13" type="count32" description="STP-2: stops that a command may elect. 0: 1,000."/>
    <field name="baseAsset" id="14" type="id32" description="RSK-1: what is traded."/>
    <field name="quoteAsset" id="15" type="id32" description="RSK-1: what is paid."/>
    <field name="allocation" id="16" type="Allocation"/>
    <field name="pad1" id="17" type="pad8"/>
    <field name="pad2" id="18" type="pad16"/>
    <field name="pad3" id="19" type="pad32"/>
  </sbe:message>
  <sbe:message name="RemoveInstrument" id="27" semanticType="MARKET_OPS" sinceVersion="2" description="INS-1: cancels every order. The id is never defined again.">
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="ScheduleInstrumentState" id="28" semanticType="MARKET_OPS" sinceVersion="2" description="STA-2: one move an instrument; a later one replaces it.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="atNs" id="2" type="timeNs" description="Engine time. 0: what was scheduled is not."/>
    <field name="state" id="3" type="InstrumentState"/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
    <field name="pad3" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="ConnectionOpened" id="30" semanticType="LOG">
    <field name="header" id="1" type="commandHeader"/>
    <field name="connection" id="2" type="id64"/>
    <field name="participant" id="3" type="id32" description="As which the connection authenticated."/>
    <field name="pad1" id="4" type="pad32" description="The number of the key that it showed; 0: one of the configuration. Padding in the first release, whose name it keeps."/>
  </sbe:message>
  <sbe:message name="ConnectionClosed" id="31" semanticType="LOG">
    <field name="header" id="1" type="commandHeader"/>
    <field name="connection" id="2" type="id64"/>
    <field name="reason" id="3" type="CloseReason"/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
    <field name="pad3" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="TermStarted" id="32" semanticType="LOG">
    <field name="header" id="1" type="commandHeader"/>
    <field name="epoch" id="2" type="id64"/>
    <field name="leader" id="3" type="id32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>

  <sbe:message name="SiteReport" id="33" semanticType="SITE" description="Design rule 11: what a site holds, for the others to compare. Outside the count; causes no event.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="reportedSequence" id="2" type="id64"/>
    <field name="chain" id="3" type="hash64" description="Checksum of the record at the reported sequence."/>
    <field name="hashedSequence" id="4" type="id64" description="Of the site's newest snapshot; 0: none."/>
    <field name="fullHash" id="5" type="hash64" description="Of the engine's state at the hashed sequence."/>
    <field name="member" id="6" type="id32"/>
    <field name="members" id="7" type="count32" description="How many sites vote."/>
    <field name="maxLogicVersion" id="8" type="count32" description="The newest that the site's binary knows."/>
    <field name="pad1" id="9" type="pad32" description="A hash of one of the policies that the site registers, told in turn; 0: it has none. Padding in the first release, whose name it keeps."/>
  </sbe:message>
  <sbe:message name="LeaderMove" id="34" semanticType="SITE" description="A planned move of the leadership, by its steps. Outside the count; changes no state and causes no event.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="moveId" id="2" type="id64" description="The same in all steps of a move."/>
    <field name="target" id="3" type="id32" description="The member that is to lead."/>
    <field name="step" id="4" type="count32" description="1: asked for. 2: begun, sessions are told to hold. 3: every site elects now."/>
  </sbe:message>

  <sbe:message name="TimeAdvanced" id="35" semanticType="LOG" sinceVersion="2" description="Timers are hints: the engine does what is due at the start of any command; this one does nothing else.">
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="DefineAccount" id="40" semanticType="RISK SYSTEM" sinceVersion="2">
    <field name="header" id="1" type="commandHeader"/>
    <field name="account" id="2" type="id32"/>
    <field name="participant" id="3" type="id32"/>
    <field name="tradeGroup" id="4" type="id32" description="SMP-1: accounts of one group don't trade with each other. 0: the account alone."/>
    <field name="pad1" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="ChangeAccount" id="41" semanticType="RISK SYSTEM" sinceVersion="2">
    <field name="header" id="1" type="commandHeader"/>
    <field name="account" id="2" type="id32"/>
    <field name="enabled" id="3" type="pad8" description="KIL-1. 0: its orders are cancelled and no new ones taken. 1: it may trade."/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
  </sbe:message>
  <sbe:message name="ChangeSession" id="42" semanticType="RISK SYSTEM" sinceVersion="2">
    <field name="header" id="1" type="commandHeader"/>
    <field name="targetSession" id="2" type="id32"/>
    <field name="account" id="3" type="id32" description="For orders that name none. 0: none."/>
    <field name="graceNs" id="4" type="count64" description="COD-1."/>
    <field name="throttleWindowNs" id="5" type="count64" description="THR-1."/>
    <field name="throttleLimit" id="6" type="count32" description="THR-1: new orders within the window. 0: no limit."/>
    <field name="selfTradePrevention" id="7" type="SelfTradePrevention"/>
    <field name="disconnectPolicy" id="8" type="DisconnectPolicy"/>
    <field name="pad1" id="9" type="pad16"/>
  </sbe:message>
  <sbe:message name="AdjustBalance" id="43" semanticType="RISK SYSTEM" sinceVersion="2" description="RSK-1.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="account" id="2" type="id32"/>
    <field name="asset" id="3" type="id32"/>
    <field name="amount" id="4" type="count64" description="Deposited, or where negative withdrawn."/>
  </sbe:message>
  <sbe:message name="SetFees" id="44" semanticType="MARKET_OPS RISK" sinceVersion="2" description="Of the header's instrument; 0: every instrument without rates of its own.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="account" id="2" type="id32" description="0: every account without rates of its own."/>
    <field name="makerRate" id="3" type="count32" description="FEE-1: millionths of the notional; negative: a rebate."/>
    <field name="takerRate" id="4" type="count32"/>
    <field name="pad1" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="BustTrade" id="45" semanticType="MARKET_OPS" sinceVersion="2" description="BST-1: a trade of the header's instrument.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="tradeId" id="2" type="id64"/>
    <field name="price" id="3" type="optionalPrice" description="Null: the trade is busted. Else it is corrected to this price."/>
  </sbe:message>
  <sbe:message name="ChangePolicy" id="47" semanticType="MARKET_OPS SYSTEM" sinceVersion="2" description="Since logic version 2: another policy of the integrator decides from the next command on.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="name" id="2" type="policyName"/>
    <field name="policy" id="3" type="PolicyKind"/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
    <field name="pad3" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="DefineKey" id="48" semanticType="SYSTEM" sinceVersion="2" description="Since logic version 3, as all up to 54: a participant's key, in place of one of the same name.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="name" id="2" type="keyName"/>
    <field name="proof" id="3" type="keyText" description="ed25519:PUBLIC, or pbkdf2:ITERATIONS:SALT:HASH; bytes in hexadecimal."/>
    <field name="networks" id="4" type="keyText" description="From where it is taken: ADDRESS or ADDRESS/BITS, between commas. Empty: anywhere."/>
    <field name="sessions" id="5" type="keySessions" description="That it opens; all 0: every one."/>
    <field name="expireTimeNs" id="6" type="timeNs" description="From when on it opens nothing; 0: never."/>
    <field name="participant" id="7" type="id32"/>
    <field name="rights" id="8" type="KeyRights"/>
    <field name="pad1" id="9" type="pad8"/>
    <field name="pad2" id="10" type="pad16"/>
  </sbe:message>
  <sbe:message name="RevokeKey" id="49" semanticType="SYSTEM" sinceVersion="2" description="Ends a key and its connections.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="name" id="2" type="keyName" description="'auth': what the sites' configurations have for the participant."/>
    <field name="participant" id="3" type="id32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="LogOutParticipant" id="50" semanticType="MARKET_OPS SYSTEM" sinceVersion="2" description="Ends a participant's connections, but for the sender's.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="participant" id="2" type="id32"/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="SetQuota" id="51" semanticType="SYSTEM" sinceVersion="2" description="What a participant may ask of the sites; 0: no limit.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="participant" id="2" type="id32"/>
    <field name="connections" id="3" type="count32" description="At once."/>
    <field name="messages" id="4" type="count32" description="A second."/>
    <field name="questions" id="5" type="count32" description="A second."/>
  </sbe:message>
  <sbe:message name="RequireApproval" id="52" semanticType="SYSTEM" sinceVersion="2" description="Whether a command takes two persons.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="commandTemplate" id="2" type="templateNumber"/>
    <field name="required" id="3" type="pad8" description="1 or 0."/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="Explain" id="53" semanticType="RISK MARKET_OPS SYSTEM" sinceVersion="2" description="Why the session sends the commands that follow on this connection. Changes nothing.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="text" id="2" type="explanation"/>
  </sbe:message>
  <sbe:message name="MoveLeader" id="54" semanticType="SYSTEM" sinceVersion="2" description="A person asks for a planned move of the leadership. Changes no state.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="target" id="2" type="id32" description="The member that is to lead."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="CancelReplace" id="55" semanticType="TRADER" sinceVersion="2" description="Since logic version 4, as all up to 57. REP-1: a NewSpecialOrder, field by field, and the order whose place it takes.">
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
    <field name="pad1" id="20" type="pad16"/>
    <field name="origOrderId" id="21" type="id64" description="0: named by origClientOrderId."/>
    <field name="origClientOrderId" id="22" type="clientOrderId"/>
    <field name="mode" id="23" type="CancelReplaceMode"/>
    <field name="pad2" id="24" type="pad8"/>
    <field name="pad3" id="25" type="pad16"/>
    <field name="pad4" id="26" type="pad32"/>
  </sbe:message>
  <sbe:message name="SetClientIdWindow" id="56" semanticType="TRADER" sinceVersion="2" description="ID-3: how many of the session's ended orders keep their client order ids.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="orders" id="2" type="count32" description="0 to 16,384."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="ChangeInstrumentTerms" id="57" semanticType="MARKET_OPS" sinceVersion="2" description="Of the header's instrument, all at once. Orders off the new ticks are cancelled.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="terms" id="2" type="instrumentTerms"/>
  </sbe:message>
  <sbe:message name="GenerationStarted" id="58" semanticType="LOG" sinceVersion="2" description="The first record after a promotion or a planned move.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="generation" id="2" type="id32"/>
    <field name="members" id="3" type="siteSet"/>
    <field name="planned" id="4" type="count32" description="1: nothing was lost."/>
    <field name="outage" id="5" type="count32" description="1: instruments halt (REO-1)."/>
    <field name="person" id="6" type="keyName" description="Whose key asked for it; empty: the secret of the sites did."/>
    <field name="text" id="7" type="explanation"/>
  </sbe:message>
  <sbe:message name="SiteDecree" id="59" semanticType="SITE" sinceVersion="2" description="Outside the count; nothing answers it.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="namedAt" id="2" type="id64" description="The sequence at which the sender knows the heir to be named."/>
    <field name="generation" id="3" type="id32" description="That the sender is of; a decree of another is void."/>
    <field name="site" id="4" type="id32" description="The sender."/>
    <field name="target" id="5" type="id32"/>
    <field name="members" id="6" type="siteSet"/>
    <field name="kind" id="7" type="DecreeKind"/>
    <field name="pad1" id="8" type="pad8"/>
    <field name="pad2" id="9" type="pad16"/>
    <field name="pad3" id="10" type="pad32"/>
    <field name="person" id="11" type="keyName" description="Whose key asked for it; empty: the secret of the sites did."/>
    <field name="text" id="12" type="explanation"/>
  </sbe:message>
  <sbe:message name="Reopen" id="60" semanticType="MARKET_OPS" sinceVersion="2" description="REO-2: begins a plan for the instruments from the header's on.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="lastInstrument" id="2" type="id32" description="0: the header's alone, or all where that is 0."/>
    <field name="steps" id="3" type="count32" description="1 to 8."/>
    <field name="durationsNs" id="4" type="stepTimes" description="0: until an operator goes on. The last step has no end."/>
    <field name="states" id="5" type="stepCounts" description="Values of InstrumentState."/>
    <field name="participants" id="6" type="stepCounts" description="How many must be logged on before the step ends."/>
    <field name="bands" id="7" type="stepCounts" description="Basis points around the last price that a call's price must lie within; 0: any."/>
  </sbe:message>
  <sbe:message name="SteerReopening" id="61" semanticType="MARKET_OPS" sinceVersion="2" description="REO-3: of the instruments from the header's on.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="lastInstrument" id="2" type="id32" description="0: the header's alone, or all where that is 0."/>
    <field name="steering" id="3" type="Steering"/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
  </sbe:message>
  <sbe:message name="LostCommand" id="62" semanticType="ANY" sinceVersion="2" description="Stands for a command that was lost with a quorum, so that its number is never used for another. Rejected LOST.">
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="Remark" id="63" semanticType="TRADER" sinceVersion="2" description="MEM-1: changes nothing, and gives its Memo a place among the session's commands and events.">
    <field name="header" id="1" type="commandHeader"/>
  </sbe:message>
  <sbe:message name="RaiseLimits" id="64" semanticType="SYSTEM" sinceVersion="2" description="CAP-1: how much the engine may hold from the next command on. 0 leaves a limit as it is; none shrinks.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="maxOrders" id="2" type="count32"/>
    <field name="maxParticipants" id="3" type="count32"/>
    <field name="maxSessions" id="4" type="count32"/>
    <field name="maxConnections" id="5" type="count32"/>
    <field name="maxInstruments" id="6" type="count32"/>
    <field name="maxAccounts" id="7" type="count32"/>
  </sbe:message>
  <sbe:message name="DefineAsset" id="65" semanticType="MARKET_OPS SYSTEM" sinceVersion="2" description="AST-1, since logic version 7: fixes the decimals of an asset permanently.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="asset" id="2" type="id32"/>
    <field name="decimals" id="3" type="count32" description="0 to 30; 8 for an asset that is counted in satoshi."/>
  </sbe:message>
  <sbe:message name="SetOrderLimits" id="66" semanticType="MARKET_OPS" sinceVersion="2" description="Since logic version 7: replaces the order limit options of the header's instrument.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="options" id="2" type="OrderLimitOptions"/>
    <field name="pad1" id="3" type="pad8"/>
    <field name="pad2" id="4" type="pad16"/>
    <field name="pad3" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="SetBustWindow" id="67" semanticType="SYSTEM" sinceVersion="2" description="BST-2, since logic version 7: how many of the partition's latest trades can be busted.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="trades" id="2" type="count32"/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="CloseAccount" id="70" semanticType="SYSTEM" sinceVersion="2" description="ACC-1, since logic version 7: closes an empty account and frees its place.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="account" id="2" type="id32"/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="GatewayRemark" id="71" semanticType="GATEWAY" sinceVersion="2" description="DMS-2, since logic version 7: records a gateway's Memo and maintains its lease. Outside all sessions; it has no event unless it is refused.">
    <field name="header" id="1" type="commandHeader"/>
    <field name="lease" id="2" type="id64" description="Chosen by the gateway. 0: none."/>
    <field name="switchDueNs" id="3" type="timeNs" description="Identifies the target's switch: the dueNs of its DeadMansSwitchSet."/>
    <field name="timeoutNs" id="4" type="count64" description="Ties the switch to the lease with this timeout. 0: releases it."/>
    <field name="targetSession" id="5" type="id32" description="0: only renews the lease."/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="CommandBatch" id="46" semanticType="ANY" sinceVersion="2" description="Opens a message of several commands, whose layout CommandBatchWriter draws. A site takes it apart; to the engine it is an unknown template.">
    <field name="header" id="1" type="commandHeader" description="The partition; zeros else."/>
  </sbe:message>

  <!-- Events: signals, to the connection of the command, outside the session's count -->
  <sbe:message name="LogonAccepted" id="100" description="What lies above lastCommandNumber was not sequenced and, from an earlier connection, never will be.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="connection" id="2" type="id64"/>
    <field name="epoch" id="3" type="id64"/>
    <field name="lastCommandNumber" id="4" type="count64"/>
    <field name="lastEventNumber" id="5" type="count64"/>
    <field name="lastEventSequence" id="6" type="id64"/>
    <field name="participant" id="7" type="id32"/>
    <field name="window" id="8" type="count32"/>
  </sbe:message>
  <sbe:message name="TestResponse" id="101">
    <field name="header" id="1" type="eventHeader"/>
    <field name="epoch" id="2" type="id64"/>
    <field name="lastCommandNumber" id="3" type="count64"/>
    <field name="lastEventNumber" id="4" type="count64"/>
    <field name="lastEventSequence" id="5" type="id64"/>
  </sbe:message>
  <sbe:message name="CommandRefused" id="102" description="No outcome: nothing was decided, no number advanced.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="expectedCommandNumber" id="3" type="count64" description="The next number of the session, 0 where no session is known."/>
    <field name="commandTemplate" id="4" type="templateNumber"/>
    <field name="reason" id="5" type="Reason"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="AlreadyDecided" id="103" description="The answer to a repeat within the window: the first result again.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="decidedSequence" id="3" type="id64"/>
    <field name="orderId" id="4" type="id64" description="That the command created or named, else 0."/>
    <field name="result" id="5" type="Reason" description="NONE: accepted."/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
    <field name="pad3" id="8" type="pad32"/>
  </sbe:message>
  <sbe:message name="LeaderMoving" id="104" description="To every connection: send nothing until the next leader speaks up, or for a second.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="target" id="2" type="id32" description="The member that is to lead."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="ExchangeMoved" id="105" sinceVersion="2" description="To every connection: these sites decide nothing more; connect anew.">
    <field name="header" id="1" type="eventHeader"/>
    <data name="members" id="2" type="varDataEncoding" description="Those that decide from now on, as cluster.members is written."/>
  </sbe:message>
  <sbe:message name="SessionRestated" id="106" sinceVersion="2" description="Before the LogonAccepted of a client that knows an earlier generation: what was kept of that one.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="lastSequence" id="2" type="id64" description="-1: the exchange doesn't descend from that generation, or has forgotten it."/>
    <field name="lastCommandNumber" id="3" type="count64"/>
    <field name="lastEventNumber" id="4" type="count64"/>
    <field name="generation" id="5" type="id32" description="That the logon named."/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>

  <!-- Events: numbered -->
  <sbe:message name="CommandRejected" id="110">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="orderId" id="3" type="id64" description="As the command named it, else 0."/>
    <field name="clientOrderId" id="4" type="clientOrderId" description="As the command named it, else zero."/>
    <field name="commandTemplate" id="5" type="templateNumber"/>
    <field name="reason" id="6" type="Reason"/>
    <field name="pad1" id="7" type="pad8"/>
    <field name="instrument" id="8" type="id32"/>
  </sbe:message>
  <sbe:message name="OrderAccepted" id="111">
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
    <field name="account" id="12" type="id32" sinceVersion="2" description="0: none."/>
    <field name="pad1" id="13" type="pad32" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="OrderExecuted" id="112" description="One to each side of a trade, the aggressor's first.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="tradeId" id="2" type="id64" description="Counts the instrument's trades from 1."/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId"/>
    <field name="price" id="5" type="price"/>
    <field name="quantity" id="6" type="quantity"/>
    <field name="leavesQuantity" id="7" type="quantity"/>
    <field name="executedQuantity" id="8" type="quantity" description="Of the order so far, this included."/>
    <field name="instrument" id="9" type="id32"/>
    <field name="side" id="10" type="Side"/>
    <field name="liquidity" id="11" type="Liquidity"/>
    <field name="pad1" id="12" type="pad16"/>
  </sbe:message>
  <sbe:message name="OrderCancelled" id="113">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64" description="The receiver's command that did it; 0 if another's."/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId"/>
    <field name="price" id="5" type="optionalPrice"/>
    <field name="quantity" id="6" type="quantity" description="Cancelled by this."/>
    <field name="executedQuantity" id="7" type="quantity"/>
    <field name="instrument" id="8" type="id32"/>
    <field name="side" id="9" type="Side"/>
    <field name="reason" id="10" type="EndReason"/>
    <field name="pad1" id="11" type="pad16"/>
  </sbe:message>
  <sbe:message name="OrderExpired" id="114" description="SEQ-3: an accepted order whose rest can't stay.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="id64"/>
    <field name="clientOrderId" id="3" type="clientOrderId"/>
    <field name="price" id="4" type="optionalPrice"/>
    <field name="quantity" id="5" type="quantity" description="Expired by this."/>
    <field name="executedQuantity" id="6" type="quantity"/>
    <field name="instrument" id="7" type="id32"/>
    <field name="side" id="8" type="Side"/>
    <field name="reason" id="9" type="EndReason"/>
    <field name="pad1" id="10" type="pad16"/>
  </sbe:message>
  <sbe:message name="OrderAmended" id="115">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId" description="As amended."/>
    <field name="price" id="5" type="optionalPrice"/>
    <field name="quantity" id="6" type="quantity" description="The total, what has filled included."/>
    <field name="leavesQuantity" id="7" type="quantity"/>
    <field name="instrument" id="8" type="id32"/>
    <field name="side" id="9" type="Side"/>
    <field name="priorityKept" id="10" type="pad8" description="1: kept, 0: lost."/>
    <field name="pad1" id="11" type="pad16"/>
  </sbe:message>
  <sbe:message name="MassCancelled" id="116" description="The sender's total; each order's own event comes before it.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="cancelled" id="3" type="count32"/>
    <field name="remaining" id="4" type="count32"/>
  </sbe:message>
  <sbe:message name="OrderTriggered" id="117" sinceVersion="2" description="STP-2: it goes live; what it does follows.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="id64"/>
    <field name="clientOrderId" id="3" type="clientOrderId"/>
    <field name="price" id="4" type="optionalPrice" description="Of the trade that elected it; null where a filled order of its list did."/>
    <field name="instrument" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="OrderDisplayed" id="118" sinceVersion="2" description="ICE-1. Of special orders alone: plain ones show when they rest.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="id64"/>
    <field name="displayId" id="3" type="id64" description="Its order id, and another for each refresh. Market data tells a tip, as any order, by the execution id of the event by which it joined, so that nobody can tell an iceberg by it."/>
    <field name="price" id="4" type="price"/>
    <field name="quantity" id="5" type="quantity" description="That shows from now on; it stands last of its price."/>
    <field name="instrument" id="6" type="id32"/>
    <field name="side" id="7" type="Side"/>
    <field name="pad1" id="8" type="pad8"/>
    <field name="pad2" id="9" type="pad16"/>
  </sbe:message>
  <sbe:message name="MatchPrevented" id="119" sinceVersion="2" description="SMP-1. One to each side, the aggressor's first.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="preventedMatchId" id="2" type="id64" description="Counts the instrument's from 1."/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId"/>
    <field name="price" id="5" type="price" description="At which they would have traded."/>
    <field name="quantity" id="6" type="quantity" description="Taken off the order without a trade; 0 where an order is cancelled instead."/>
    <field name="leavesQuantity" id="7" type="quantity"/>
    <field name="otherOrderId" id="8" type="id64"/>
    <field name="instrument" id="9" type="id32"/>
    <field name="side" id="10" type="Side"/>
    <field name="liquidity" id="11" type="Liquidity"/>
    <field name="mode" id="12" type="SelfTradePrevention"/>
    <field name="pad1" id="13" type="pad8"/>
  </sbe:message>
  <sbe:message name="ParticipantDefined" id="120">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="participant" id="3" type="id32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="SessionDefined" id="121">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="newSession" id="3" type="id32"/>
    <field name="participant" id="4" type="id32"/>
    <field name="window" id="5" type="count32"/>
    <field name="roles" id="6" type="Roles"/>
    <field name="pad1" id="7" type="pad8"/>
    <field name="pad2" id="8" type="pad16"/>
  </sbe:message>
  <sbe:message name="InstrumentDefined" id="122">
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
  <sbe:message name="InstrumentStateChanged" id="123">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="instrument" id="3" type="id32"/>
    <field name="state" id="4" type="InstrumentState"/>
    <field name="reason" id="5" type="StateReason" description="0 in version 1."/>
    <field name="pad2" id="6" type="pad16"/>
  </sbe:message>
  <sbe:message name="LogicVersionChanged" id="124">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="logicVersion" id="3" type="count32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>

  <sbe:message name="OrderInstructions" id="130" sinceVersion="2" description="What else was entered or amended of a special order; follows OrderAccepted or OrderAmended.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="id64"/>
    <field name="stopPrice" id="3" type="optionalPrice"/>
    <field name="displayQuantity" id="4" type="optionalQuantity"/>
    <field name="minQuantity" id="5" type="quantity"/>
    <field name="expireTimeNs" id="6" type="timeNs"/>
    <field name="quoteAmount" id="7" type="optionalQuantity"/>
    <field name="protection" id="8" type="optionalPrice"/>
    <field name="linkedOrderId" id="9" type="id64" description="The next order of its list; of the last, the first. 0: none."/>
    <field name="trailing" id="10" type="count32"/>
    <field name="contingency" id="11" type="Contingency" presence="optional"/>
    <field name="selfTradePrevention" id="12" type="SelfTradePrevention" presence="optional"/>
    <field name="pad1" id="13" type="pad16"/>
  </sbe:message>
  <sbe:message name="MassQuoteAccepted" id="132" sinceVersion="2" description="Its orders' events come before it.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="quoteId" id="3" type="id64"/>
    <field name="entered" id="4" type="count32" description="Instruments quoted."/>
    <field name="unprocessed" id="5" type="count32" description="Instruments left out since protection triggered."/>
  </sbe:message>
  <sbe:message name="MarketMakerProtectionTriggered" id="133" sinceVersion="2" description="The session's quotes of the instrument are cancelled.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="quantity" id="2" type="quantity" description="Traded within the window."/>
    <field name="instrument" id="3" type="id32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="DeadMansSwitchSet" id="134" sinceVersion="2">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="dueNs" id="3" type="timeNs" description="0: never."/>
  </sbe:message>
  <sbe:message name="MarketMakerProtectionSet" id="135" sinceVersion="2">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="windowNs" id="3" type="count64"/>
    <field name="quantityLimit" id="4" type="quantity"/>
    <field name="instrument" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="InstrumentRulesChanged" id="140" sinceVersion="2">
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
  <sbe:message name="InstrumentRemoved" id="141" sinceVersion="2">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="instrument" id="3" type="id32"/>
    <field name="remaining" id="4" type="count32" description="Orders whose cancellation is still to be told."/>
  </sbe:message>
  <sbe:message name="InstrumentStateScheduled" id="142" sinceVersion="2">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="atNs" id="3" type="timeNs"/>
    <field name="instrument" id="4" type="id32"/>
    <field name="state" id="5" type="InstrumentState"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
  </sbe:message>
  <sbe:message name="Uncrossed" id="143" sinceVersion="2" description="AUC-1. The trades follow.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="price" id="2" type="optionalPrice" description="Null: NO_PRICE, nothing traded."/>
    <field name="quantity" id="3" type="quantity"/>
    <field name="imbalance" id="4" type="count64" description="Bought less sold at that price; positive: buyers are left."/>
    <field name="instrument" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="IndicativePrice" id="144" sinceVersion="2" description="AUC-3.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="price" id="2" type="optionalPrice" description="Null: none."/>
    <field name="quantity" id="3" type="quantity"/>
    <field name="imbalance" id="4" type="count64"/>
    <field name="instrument" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="AccountDefined" id="145" sinceVersion="2">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="account" id="3" type="id32"/>
    <field name="participant" id="4" type="id32"/>
    <field name="tradeGroup" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="AccountChanged" id="146" sinceVersion="2" description="Each cancelled order's own event comes before it.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="account" id="3" type="id32"/>
    <field name="cancelled" id="4" type="count32"/>
    <field name="remaining" id="5" type="count32"/>
    <field name="enabled" id="6" type="pad8"/>
    <field name="pad1" id="7" type="pad8"/>
    <field name="pad2" id="8" type="pad16"/>
  </sbe:message>
  <sbe:message name="SessionChanged" id="147" sinceVersion="2">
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
  <sbe:message name="BalanceAdjusted" id="148" sinceVersion="2">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="balance" id="3" type="count64" description="Reserved part included."/>
    <field name="reserved" id="4" type="count64" description="For open orders."/>
    <field name="account" id="5" type="id32"/>
    <field name="asset" id="6" type="id32"/>
  </sbe:message>
  <sbe:message name="FeesSet" id="149" sinceVersion="2">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="account" id="3" type="id32"/>
    <field name="instrument" id="4" type="id32"/>
    <field name="makerRate" id="5" type="count32"/>
    <field name="takerRate" id="6" type="count32"/>
  </sbe:message>
  <sbe:message name="TradeBusted" id="150" sinceVersion="2" description="BST-1. One to each side, the buyer's first, then the answer.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64" description="Of the operator's command, on the event that answers it; else 0."/>
    <field name="tradeId" id="3" type="id64"/>
    <field name="price" id="4" type="price"/>
    <field name="quantity" id="5" type="quantity"/>
    <field name="correctedPrice" id="6" type="optionalPrice" description="Null: there is no trade any more."/>
    <field name="orderId" id="7" type="id64" description="Of the receiver; 0 on the answer."/>
    <field name="instrument" id="8" type="id32"/>
    <field name="side" id="9" type="Side" presence="optional"/>
    <field name="pad1" id="10" type="pad8"/>
    <field name="pad2" id="11" type="pad16"/>
  </sbe:message>
  <sbe:message name="FillSettled" id="151" sinceVersion="2" description="Follows the OrderExecuted of an account that pays fees.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="tradeId" id="2" type="id64"/>
    <field name="orderId" id="3" type="id64"/>
    <field name="fee" id="4" type="count64" description="FEE-1, in the quote asset; negative: a rebate."/>
    <field name="account" id="5" type="id32"/>
    <field name="asset" id="6" type="id32" description="Of the fee."/>
  </sbe:message>
  <sbe:message name="PolicyFailed" id="152" sinceVersion="2" description="To the operator, since logic version 2: a policy of the integrator threw, or answered what can't be. An entry was refused for it, shares went by time, or the instrument is halted, which its own event tells.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="name" id="2" type="policyName"/>
    <field name="instrument" id="3" type="id32"/>
    <field name="policy" id="4" type="PolicyKind"/>
    <field name="pad1" id="5" type="pad8"/>
    <field name="pad2" id="6" type="pad16"/>
  </sbe:message>
  <sbe:message name="PolicyChanged" id="153" sinceVersion="2">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="name" id="3" type="policyName"/>
    <field name="policy" id="4" type="PolicyKind"/>
    <field name="pad1" id="5" type="pad8"/>
    <field name="pad2" id="6" type="pad16"/>
    <field name="pad3" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="CommandAccepted" id="154" sinceVersion="2" description="The terminal response of a command that has nothing more to tell.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="commandTemplate" id="3" type="templateNumber"/>
    <field name="pad1" id="4" type="pad16"/>
    <field name="pad2" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="CommandAttributed" id="155" sinceVersion="2" description="Whose key a command that administers came by; before its other events.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="name" id="3" type="keyName"/>
    <field name="proposer" id="4" type="keyName" description="Who sent the same before, where it takes two; else empty."/>
    <field name="participant" id="5" type="id32" description="Of the sender's key."/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="InstrumentTermsChanged" id="156" sinceVersion="2" description="The events of the orders that it cancels follow.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="terms" id="3" type="instrumentTerms"/>
    <field name="instrument" id="4" type="id32"/>
    <field name="pad1" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="OrderRepeated" id="157" sinceVersion="2" description="ID-3: what became of the order that has the client order id; CommandRejected follows.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId"/>
    <field name="executedQuantity" id="5" type="quantity"/>
    <field name="leavesQuantity" id="6" type="quantity" description="0: it has ended."/>
    <field name="instrument" id="7" type="id32"/>
    <field name="endReason" id="8" type="EndReason" presence="optional" description="Null: it has filled, or is live."/>
    <field name="pad1" id="9" type="pad8"/>
    <field name="pad2" id="10" type="pad16"/>
  </sbe:message>
  <sbe:message name="CancelFailed" id="158" sinceVersion="2" description="REP-1: the old order of a CancelReplace, as that named it, wasn't cancelled; the new one's OrderAccepted follows.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId"/>
    <field name="instrument" id="5" type="id32"/>
    <field name="reason" id="6" type="Reason"/>
    <field name="pad1" id="7" type="pad8"/>
    <field name="pad2" id="8" type="pad16"/>
  </sbe:message>
  <sbe:message name="MatchingPaused" id="159" sinceVersion="2" description="WRK-1: the record's budget is spent, and the instrument is frozen until later records have finished its work.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="id64" description="The taker whose run is interrupted, or 0 for other work."/>
    <field name="instrument" id="3" type="id32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="MatchingResumed" id="160" sinceVersion="2" description="WRK-1: paused work continues. It is finished unless MatchingPaused follows in the same record.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="orderId" id="2" type="id64" description="The taker whose run is interrupted, or 0 for other work."/>
    <field name="instrument" id="3" type="id32"/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="SettlementFailed" id="161" sinceVersion="2" description="AST-3, to the operator: the trade stands, but it has moved no balance, fee or position. The instrument is halted.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="tradeId" id="2" type="id64"/>
    <field name="instrument" id="3" type="id32"/>
    <field name="reason" id="4" type="Reason" description="AMOUNT_OVERFLOW, or RISK_REFUSED where the risk policy threw."/>
    <field name="pad1" id="5" type="pad8"/>
    <field name="pad2" id="6" type="pad16"/>
  </sbe:message>

  <!-- Snapshot records, in this order (LimitsState and SiteVersion after SnapshotStart); the file is framed and hashed as EngineSnapshot's Javadoc draws -->
  <sbe:message name="SnapshotStart" id="200">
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
    <field name="slotsUsed" id="12" type="count32" description="Live, free and retired: the next fresh slot."/>
    <field name="logicVersion" id="13" type="count32" description="Counted from the one that the exchange began with, as 1. The bit above the lower 16 says that policies were changed: their names stand behind what governs sessions."/>
    <field name="members" id="14" type="count32" description="How many sites vote, as the newest SiteReport says."/>
    <field name="siteVersions" id="15" type="count32"/>
    <field name="withdrawn" id="16" type="count32" description="Orders that have ended and whose owners are still to be told."/>
    <field name="lastEntryNumber" id="17" type="count64" description="Of parked orders."/>
    <field name="lastDisplayNumber" id="18" type="count64" description="Of icebergs' tips."/>
  </sbe:message>
  <sbe:message name="LimitsState" id="216" sinceVersion="2" description="CAP-1: the limits in force, only where they were raised, which bit 20 of SnapshotStart's logicVersion says.">
    <field name="maxOrders" id="1" type="count32"/>
    <field name="maxParticipants" id="2" type="count32"/>
    <field name="maxSessions" id="3" type="count32"/>
    <field name="maxConnections" id="4" type="count32"/>
    <field name="maxInstruments" id="5" type="count32"/>
    <field name="maxAccounts" id="6" type="count32"/>
  </sbe:message>
  <sbe:message name="SiteVersion" id="209">
    <field name="member" id="1" type="id32"/>
    <field name="maxLogicVersion" id="2" type="count32"/>
  </sbe:message>
  <sbe:message name="ParticipantState" id="201">
    <field name="participant" id="1" type="id32"/>
    <field name="pad1" id="2" type="pad32"/>
  </sbe:message>
  <sbe:message name="ConnectionState" id="202">
    <field name="connection" id="1" type="id64"/>
    <field name="participant" id="2" type="id32"/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="SessionState" id="203" description="Followed by 'decided' of DecidedState, oldest first.">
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
  <sbe:message name="DecidedState" id="204">
    <field name="digest" id="1" type="hash64"/>
    <field name="sequence" id="2" type="id64"/>
    <field name="orderId" id="3" type="id64"/>
    <field name="result" id="4" type="Reason"/>
    <field name="pad1" id="5" type="pad8"/>
    <field name="pad2" id="6" type="pad16"/>
    <field name="pad3" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="InstrumentRecord" id="205" description="Followed by its InstrumentRulesState, by BreakerStates where it has a breaker, and by its live orders: bids best to worst, then asks, each level in time order; market buys, market sells, parked ones, by entry.">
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
    <field name="removed" id="20" type="pad8" description="1: it is no more."/>
    <field name="pad1" id="21" type="pad8"/>
    <field name="pad2" id="22" type="pad32"/>
  </sbe:message>
  <sbe:message name="OrderState" id="206" description="Followed by SpecialOrderState where it is special.">
    <field name="orderId" id="1" type="id64"/>
    <field name="clientOrderId" id="2" type="clientOrderId"/>
    <field name="price" id="3" type="optionalPrice"/>
    <field name="quantity" id="4" type="quantity"/>
    <field name="leavesQuantity" id="5" type="quantity"/>
    <field name="session" id="6" type="id32"/>
    <field name="previousOfSession" id="7" type="id32" description="Slot of the session's order before it by entry; -1: none."/>
    <field name="instrument" id="8" type="id32"/>
    <field name="account" id="9" type="id32" description="Its place among the accounts, from 1; 0: none."/>
    <field name="traits" id="10" type="id32" description="Side, time in force and what else distinguishes it, as the engine keeps them."/>
    <field name="pad1" id="11" type="pad32"/>
  </sbe:message>
  <sbe:message name="SpecialOrderState" id="211" sinceVersion="2" description="The words of an order's special terms, the lowest value where one has none.">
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
  <sbe:message name="InstrumentRulesState" id="212" sinceVersion="2">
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
  <sbe:message name="BreakerState" id="213" sinceVersion="2" description="One for each bucket of the breaker's window.">
    <field name="bucket" id="1" type="id64"/>
    <field name="lowest" id="2" type="price"/>
    <field name="highest" id="3" type="price"/>
  </sbe:message>
  <sbe:message name="WithdrawnState" id="214" sinceVersion="2" description="After the instruments, in order. Followed by its OrderState where the order is live.">
    <field name="orderId" id="1" type="id64"/>
    <field name="live" id="2" type="count32" description="1: it is."/>
    <field name="reason" id="3" type="EndReason"/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
  </sbe:message>
  <sbe:message name="WordsState" id="215" sinceVersion="2" description="What writes itself, word by word: after the sessions accounts and what governs sessions; after the free slots quotes, fees, balances, reserves, the last trades and the risk policy's own.">
    <field name="words" id="1" type="words"/>
    <field name="count" id="2" type="count32" description="Of the words that say something; 16 but in the last record of each row."/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="FreeSlot" id="207" description="In the order of the free list, next to be used last.">
    <field name="slot" id="1" type="id32"/>
    <field name="generation" id="2" type="count32"/>
  </sbe:message>
  <sbe:message name="SnapshotEnd" id="208">
    <field name="fullHash" id="1" type="hash64"/>
    <field name="chain" id="2" type="hash64" description="Checksum of the record at the snapshot's sequence."/>
  </sbe:message>
  <sbe:message name="ServiceSnapshot" id="210" description="What the log's snapshot holds: design rule 9.">
    <field name="sequence" id="1" type="id64"/>
    <field name="chain" id="2" type="hash64"/>
    <field name="epoch" id="3" type="id64"/>
    <field name="logPosition" id="4" type="id64"/>
    <field name="engineHash" id="5" type="hash64" description="Full hash that the newest finished engine snapshot at or below 'sequence' holds; 0: there is none."/>
    <field name="engineSequence" id="6" type="id64" description="Of that snapshot, which is in its name; 0: there is none."/>
    <field name="nextConnection" id="7" type="id64" sinceVersion="2" description="Above every connection that was opened until then."/>
  </sbe:message>

  <!-- Never sent: a journal's record opens with the composite alone; this is what makes its codec. -->
  <sbe:message name="Memo" id="221" sinceVersion="2" description="MEM-1: may follow the block of a trader's command. The record keeps it; the engine doesn't read it.">
    <data name="text" id="1" type="varDataEncoding"/>
  </sbe:message>
  <sbe:message name="JournalRecord" id="220">
    <field name="header" id="1" type="recordHeader"/>
  </sbe:message>

  <!-- Inquiries to a site, outside the log -->
  <sbe:message name="SiteStatusRequest" id="300" description="Since logic version 3 whoever is answered elsewhere than at a site puts a ReturnAddress behind it, for the credentials.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="responseStream" id="2" type="id32"/>
    <field name="pad1" id="3" type="pad32"/>
    <data name="responseChannel" id="4" type="varDataEncoding"/>
  </sbe:message>
  <sbe:message name="SiteStatus" id="301">
    <field name="correlationId" id="1" type="id64"/>
    <field name="sequence" id="2" type="id64"/>
    <field name="chain" id="3" type="hash64"/>
    <field name="epoch" id="4" type="id64"/>
    <field name="member" id="5" type="id32"/>
    <field name="leader" id="6" type="id32" description="-1: not known."/>
    <field name="role" id="7" type="count32" description="0 starting, 1 follower, 2 candidate, 3 leader, 4 standby, 5 superseded."/>
    <field name="pad1" id="8" type="pad32"/>
    <field name="logPosition" id="11" type="id64" description="Of the log, up to which the site has applied it."/>
    <field name="commitPosition" id="12" type="id64" description="Of the log, up to which the site knows it committed; 0: not known."/>
    <field name="clockNs" id="13" type="timeNs" description="The site's clock when it answered."/>
    <field name="wallNs" id="14" type="timeNs" description="Its machine's clock at the same moment."/>
    <field name="logicVersion" id="15" type="count32"/>
    <field name="maxLogicVersion" id="16" type="count32"/>
    <field name="caughtUp" id="17" type="count32" description="1: since its start it has held all that the leader then had."/>
    <field name="fresh" id="18" type="count32" description="1: its directory held nothing of a cluster when it started."/>
    <field name="logStart" id="20" type="id64" description="Where the log in its archive begins: what lies below was deleted; 0: nothing."/>
    <data name="siteName" id="9" type="varDataEncoding"/>
    <data name="configuration" id="10" type="varDataEncoding"/>
    <data name="notReady" id="19" type="varDataEncoding" description="Why the site is not ready; empty: it is."/>
  </sbe:message>
  <sbe:message name="EventReplayRequest" id="302" description="Asks for a session's events from 'fromEvent' to 'toEvent', both included.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="fromEvent" id="2" type="count64"/>
    <field name="toEvent" id="3" type="count64"/>
    <field name="toSequence" id="4" type="id64" description="Of the record that holds 'toEvent'."/>
    <field name="logonSequence" id="5" type="id64" description="Of the session's newest accepted logon, which names its participant."/>
    <field name="session" id="6" type="id32"/>
    <field name="responseStream" id="7" type="id32"/>
    <data name="responseChannel" id="8" type="varDataEncoding"/>
    <data name="credentials" id="9" type="varDataEncoding"/>
  </sbe:message>
  <sbe:message name="EventReplayEnd" id="303" description="Ends a replay; the events themselves come before it, each a message as first sent.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="lastEvent" id="2" type="count64"/>
    <field name="session" id="3" type="id32"/>
    <field name="result" id="4" type="count32" description="0 complete, 1 this site has not reached 'toSequence' yet, 2 refused, 3 no such events, 4 deleted from this site's journal."/>
  </sbe:message>
  <sbe:message name="ReturnAddress" id="304" description="Who asks, and where the answers go: stands before a request in one message with it.">
    <field name="responseStream" id="1" type="id32"/>
    <field name="pad1" id="2" type="pad32" description="The newest generation that the asker knows; sites of a lower one keep silent."/>
    <data name="responseChannel" id="3" type="varDataEncoding"/>
    <data name="credentials" id="4" type="varDataEncoding" description="Empty where anyone may ask."/>
  </sbe:message>
  <sbe:message name="SiteCopyRequest" id="305" description="A site asks another for what it needs to come back (design rule 10).">
    <field name="correlationId" id="1" type="id64"/>
    <field name="fromSequence" id="2" type="id64" description="Of the first record asked for; 0: asks for the recording log of Aeron; below: for the newest snapshot of the engine at or below 'toSequence', from the byte whose complement it is."/>
    <field name="toSequence" id="3" type="id64" description="Of the last record asked for."/>
    <field name="responseStream" id="4" type="id32"/>
    <field name="pad1" id="5" type="pad32"/>
    <data name="responseChannel" id="6" type="varDataEncoding"/>
    <data name="credentials" id="7" type="varDataEncoding" description="Those that the sites share."/>
  </sbe:message>
  <sbe:message name="SiteCopyPart" id="306" description="A piece of the answer: bytes of records, whole and back to back with their checksums, or of the file. None: there is nothing of that.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="last" id="2" type="count32" description="1: nothing follows."/>
    <field name="pad1" id="3" type="pad32"/>
    <data name="bytes" id="4" type="varDataEncoding"/>
  </sbe:message>
  <sbe:message name="SiteFigures" id="307" description="Stands behind a SiteStatus in one message with it: what the site counts. Older sites send none.">
    <data name="figures" id="1" type="varDataEncoding" description="Whole numbers, a line 'name=value' each."/>
  </sbe:message>
  <sbe:message name="SiteBeacon" id="330" sinceVersion="2" description="What sites tell each other, ten times a second. An HMAC by their secret follows it.">
    <field name="sentNs" id="1" type="count64" description="By the sender's own clock."/>
    <field name="echoNs" id="2" type="count64" description="The receiver's last sentNs, plus how long ago it came; 0: none did."/>
    <field name="sequence" id="3" type="id64"/>
    <field name="logPosition" id="4" type="id64"/>
    <field name="agreement" id="5" type="hash64"/>
    <field name="wantId" id="6" type="id64" description="Of the feed that the sender wants from its source."/>
    <field name="wantBehind" id="7" type="id64" description="The sequence that the feed is to begin behind."/>
    <field name="wantChain" id="8" type="hash64" description="The sender's, at that sequence."/>
    <field name="source" id="9" type="id32" description="-1: none."/>
    <field name="site" id="10" type="id32"/>
    <field name="role" id="11" type="count32" description="As SiteStatus has it."/>
    <field name="hops" id="12" type="count32" description="0: it leads or follows a leader; n: its source has n - 1; -1: nothing new reaches it."/>
    <field name="leader" id="13" type="id32" description="That it hears itself; -1: none."/>
    <field name="siteList" id="14" type="count32" description="The number of the sender's SiteList; 0: its configuration names the sites."/>
    <field name="forced" id="17" type="id64" description="Up to where its journal is known to be on the disk."/>
    <field name="called" id="18" type="id32" description="A bit for each site that it is about to begin a generation with."/>
    <field name="pad1" id="19" type="pad32"/>
    <data name="generation" id="15" type="varDataEncoding" description="As its file has it."/>
    <data name="sessions" id="16" type="varDataEncoding" description="Pairs of int64: a session, and its last command, which the receiver may lack."/>
  </sbe:message>
  <sbe:message name="BeaconDetails" id="336" sinceVersion="2" description="Embedded, with its header, at the end of the block of a SiteBeacon, where older builds skip it.">
    <field name="ancestry" id="1" type="ancestry"/>
    <field name="commitPosition" id="2" type="id64"/>
    <field name="logEnd" id="3" type="id64" description="An upper bound for the end of the sender's log."/>
    <field name="proposal" id="4" type="timeNs" description="Of a generation that the sender is about to begin; 0: none."/>
    <field name="promise" id="5" type="timeNs" description="The proposal for which the sender has stopped voting; 0: none."/>
    <field name="siteListHash" id="6" type="id32"/>
    <field name="spent" id="7" type="siteSet" description="The sites that were in service with site.acceptLostTail still set."/>
    <field name="trust" id="8" type="count32" description="Its directory is 0: intact; 1: after a power cut; 2: a copy; 3: lost."/>
    <field name="marks" id="9" type="count32" description="Bit 0: it started in an empty directory. Bit 1: site.acceptLostTail is set."/>
  </sbe:message>
  <sbe:message name="HistoryAnnounced" id="337" sinceVersion="2" description="From the leader, ahead of the answer to a Logon. It is not journaled.">
    <field name="header" id="1" type="eventHeader"/>
    <field name="ancestry" id="2" type="ancestry"/>
  </sbe:message>
  <sbe:message name="FedRecords" id="331" sinceVersion="2" description="Records for a standby. They follow the block, each as it differs from the one before: see the class Packing.">
    <field name="wantId" id="1" type="id64"/>
    <field name="firstSequence" id="2" type="id64"/>
    <field name="refusal" id="3" type="count32" description="0: none. 1: those records are deleted. 2: the chain differs."/>
    <field name="pad1" id="4" type="pad32"/>
  </sbe:message>
  <sbe:message name="LiveRecords" id="334" sinceVersion="2" description="From the leader to a connection whose key has the right 'journal'. Whole records with their checksums follow the block.">
    <field name="lastSequence" id="1" type="id64" description="The newest there is; a record too long for a message is left out."/>
  </sbe:message>
  <sbe:message name="StandbyOrder" id="332" sinceVersion="2" description="An operator asks one site. An HMAC by the secret of the sites follows it.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="sentNs" id="2" type="timeNs" description="It is good for a minute, and once."/>
    <field name="site" id="3" type="id32" description="That is asked."/>
    <field name="sites" id="4" type="siteSet" description="Members, or the heir. For CHANGE_LIST, the hash of the list."/>
    <field name="responseStream" id="5" type="id32"/>
    <field name="action" id="6" type="StandbyAction"/>
    <field name="force" id="7" type="pad8" description="1: yes."/>
    <field name="keepTrading" id="8" type="pad8" description="1: yes."/>
    <field name="pad1" id="9" type="pad8"/>
    <data name="responseChannel" id="10" type="varDataEncoding"/>
    <data name="credentials" id="11" type="varDataEncoding" description="Of a person, or empty."/>
    <data name="reason" id="12" type="varDataEncoding"/>
  </sbe:message>
  <sbe:message name="StandbyAnswer" id="333" sinceVersion="2" description="To a StandbyOrder.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="done" id="2" type="count32" description="1: carried out."/>
    <field name="pad1" id="3" type="pad32"/>
    <data name="text" id="4" type="varDataEncoding" description="The report, a line 'name=value' each; or why not."/>
  </sbe:message>
  <sbe:message name="SiteList" id="335" sinceVersion="2" description="Which sites there are, voting or not, in place of those that configurations name. To the inquiry port, or among beacons. An HMAC by the sites' secret follows it.">
    <field name="number" id="1" type="count32" description="From 1; a higher one replaces a lower."/>
    <field name="pad1" id="2" type="pad32"/>
    <data name="sites" id="3" type="varDataEncoding" description="As cluster.members is written."/>
  </sbe:message>

  <!--
    Market data, MDT-1. A channel is a row of packets; packet, numbers and all, is a function of the journal, so that
    every site makes the same bytes and a receiver may take each packet from whichever has it. A packet is a FeedPacket
    and the messages of one record behind it, back to back, each with its message header, at most 1,344 bytes in all.
    A record that changes nothing of what a channel shows makes no packet on it.

    What a record brings, instrument by instrument in the order in which it first touched them on TOP and LEVELS, event
    by event on ORDERS:
      all channels  FeedInstrument, FeedState, FeedAuction, FeedTrade, FeedTradeBusted, FeedInstrumentRemoved
      TOP           FeedStatistics after trades, then FeedTop, each once a record and instrument
      LEVELS        FeedLevel, once a record and level, as the level stands after the record
      ORDERS        FeedOrderAdded, FeedOrderReduced, FeedOrderRemoved; a trade's FeedTrade before what it does to the order

    Books hold what shows: of an iceberg its tip, of a hidden order, a market order in a call and a stop that waits
    nothing. In a call they may be crossed. A trade with a hidden order is told as any other.

    A receiver that joins takes a snapshot: FeedSnapshotPackets, asked for with FeedSnapshotRequest, at its own pace.
    Behind each stand messages as above, for each instrument FeedInstrument, FeedState, FeedStatistics, the newest
    FeedAuction if there was one, then FeedTop, FeedLevels best first, or FeedOrderAddeds best first and oldest first within a price; then the
    channel's packets from the snapshot's number plus one. A missing packet is asked for with RetransmissionRequest, and
    comes as first sent, or RetransmissionRefused says that it is held no more: then a snapshot again.
    The trades told between are asked for with MissedTradesRequest, and come out of the journal.
  -->
  <sbe:message name="FeedPacket" id="400">
    <field name="packetNumber" id="1" type="count64" description="Counts the channel's packets from 1, without a hole."/>
    <field name="sequence" id="2" type="id64" description="Of the record that its messages come from."/>
    <field name="timeNs" id="3" type="timeNs" description="Engine time of that record."/>
    <field name="epoch" id="4" type="id64" description="Of that record; a packet of a lower generation than one seen before is void."/>
    <field name="generationPacket" id="5" type="count64" description="First packet number of this generation: what was received at or above it in a lower one never happened, and the books are reset."/>
    <field name="partition" id="6" type="templateNumber"/>
    <field name="channel" id="7" type="FeedChannel"/>
    <field name="flags" id="8" type="FeedFlags"/>
    <field name="pad1" id="9" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedHeartbeat" id="401" description="Sent while a channel is silent, so that a lost tail shows.">
    <field name="lastPacketNumber" id="1" type="count64"/>
    <field name="sequence" id="2" type="id64" description="Through which the channel tells everything."/>
    <field name="timeNs" id="3" type="timeNs" description="Engine time of that record."/>
    <field name="epoch" id="4" type="id64"/>
    <field name="generationPacket" id="5" type="count64" description="As FeedPacket's."/>
    <field name="partition" id="6" type="templateNumber"/>
    <field name="channel" id="7" type="FeedChannel"/>
    <field name="pad1" id="8" type="pad8"/>
    <field name="pad2" id="9" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedSnapshotPacket" id="402" description="A part of a channel's state after one of its packets.">
    <field name="packetNumber" id="1" type="count64" description="That the state is after: what names the snapshot; 0: before the first."/>
    <field name="sequence" id="2" type="id64" description="Of the record that the state is after."/>
    <field name="timeNs" id="3" type="timeNs" description="Engine time of that record."/>
    <field name="epoch" id="4" type="id64"/>
    <field name="generationPacket" id="5" type="count64" description="As FeedPacket's."/>
    <field name="index" id="6" type="count32" description="Of this part, from 0."/>
    <field name="count" id="7" type="count32" description="Of all parts, at least 1."/>
    <field name="partition" id="8" type="templateNumber"/>
    <field name="channel" id="9" type="FeedChannel"/>
    <field name="pad1" id="10" type="pad8"/>
    <field name="pad2" id="11" type="pad32"/>
  </sbe:message>
  <sbe:message name="RetransmissionRequest" id="403" description="Asks for packets again, 'fromPacket' to 'toPacket', both included. Whoever answers may send fewer at a time.">
    <field name="fromPacket" id="1" type="count64"/>
    <field name="toPacket" id="2" type="count64"/>
    <field name="partition" id="3" type="templateNumber"/>
    <field name="channel" id="4" type="FeedChannel"/>
    <field name="pad1" id="5" type="pad8"/>
    <field name="pad2" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="RetransmissionRefused" id="404" description="Packets below 'firstHeld' are held no more.">
    <field name="fromPacket" id="1" type="count64" description="As asked."/>
    <field name="firstHeld" id="2" type="count64"/>
    <field name="lastHeld" id="3" type="count64"/>
    <field name="partition" id="4" type="templateNumber"/>
    <field name="channel" id="5" type="FeedChannel"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedSnapshotRequest" id="405" description="Asks for parts of a snapshot. If the one named is held no more, another is begun at its part 0.">
    <field name="atPacket" id="1" type="count64" description="The packet number that names the snapshot; -1: any."/>
    <field name="notBefore" id="2" type="count64" description="No snapshot of an earlier packet helps."/>
    <field name="fromIndex" id="3" type="count32" description="The first part wanted."/>
    <field name="parts" id="4" type="count32" description="How many at most."/>
    <field name="partition" id="5" type="templateNumber"/>
    <field name="channel" id="6" type="FeedChannel"/>
    <field name="pad1" id="7" type="pad8"/>
    <field name="pad2" id="8" type="pad32"/>
  </sbe:message>
  <sbe:message name="MissedTradesRequest" id="406" sinceVersion="2" description="Asks for the trades of records that were told while the asker was away. Older publishers don't answer.">
    <field name="fromSequence" id="1" type="id64" description="The first record wanted."/>
    <field name="toSequence" id="2" type="id64" description="The last record wanted."/>
    <field name="fromTrade" id="3" type="count32" description="The first wanted of that record's trades, from 0."/>
    <field name="partition" id="4" type="templateNumber"/>
    <field name="channel" id="5" type="FeedChannel"/>
    <field name="pad1" id="6" type="pad8"/>
  </sbe:message>
  <sbe:message name="MissedTrades" id="407" sinceVersion="2" description="The trades of a row of records, oldest first, each a MissedTrade behind this: all there are from the place where it begins up to the one to go on with.">
    <field name="fromSequence" id="1" type="id64" description="Of the record it begins with."/>
    <field name="nextSequence" id="2" type="id64" description="Of the record to go on with."/>
    <field name="firstSequence" id="3" type="id64" description="Of the oldest record that the journal holds: what is before it can't be told any more."/>
    <field name="fromTrade" id="4" type="count32" description="Place in the record it begins with, from 0."/>
    <field name="nextTrade" id="5" type="count32" description="Place in the record to go on with."/>
    <field name="partition" id="6" type="templateNumber"/>
    <field name="channel" id="7" type="FeedChannel"/>
    <field name="endOfAnswer" id="8" type="pad8" description="1: whoever wants more asks again, from where this ends."/>
    <field name="pad1" id="9" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedInstrument" id="410" description="INS-1. A receiver that doesn't know the instrument begins its book here, empty.">
    <field name="header" id="1" type="feedHeader"/>
    <field name="tickSize" id="2" type="price"/>
    <field name="lotSize" id="3" type="quantity"/>
    <field name="minPrice" id="4" type="price"/>
    <field name="maxPrice" id="5" type="price"/>
    <field name="minQuantity" id="6" type="quantity"/>
    <field name="maxQuantity" id="7" type="quantity"/>
  </sbe:message>
  <sbe:message name="FeedState" id="411" description="STA-1.">
    <field name="header" id="1" type="feedHeader"/>
    <field name="state" id="2" type="InstrumentState"/>
    <field name="reason" id="3" type="StateReason"/>
    <field name="pad1" id="4" type="pad16"/>
    <field name="pad2" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedTrade" id="412">
    <field name="header" id="1" type="feedHeader"/>
    <field name="tradeId" id="2" type="id64" description="Counts the instrument's trades from 1."/>
    <field name="price" id="3" type="price"/>
    <field name="quantity" id="4" type="quantity"/>
    <field name="aggressorSide" id="5" type="Side" presence="optional" description="Null: a trade of an auction, which has no aggressor."/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
    <field name="pad3" id="8" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedStatistics" id="413" description="Of the trades of one day in UTC, by engine time, without busted ones. Prices are null before its first trade.">
    <field name="header" id="1" type="feedHeader"/>
    <field name="dayStartNs" id="2" type="timeNs"/>
    <field name="openPrice" id="3" type="optionalPrice"/>
    <field name="highPrice" id="4" type="optionalPrice"/>
    <field name="lowPrice" id="5" type="optionalPrice"/>
    <field name="closePrice" id="6" type="optionalPrice" description="Of the newest trade."/>
    <field name="volume" id="7" type="quantity" description="Long.MAX_VALUE where the sum is larger."/>
    <field name="lastTradeId" id="8" type="id64" description="Of the instrument, of whatever day; 0: none."/>
  </sbe:message>
  <sbe:message name="FeedAuction" id="414" sinceVersion="2" description="AUC-1, AUC-3.">
    <field name="header" id="1" type="feedHeader"/>
    <field name="price" id="2" type="optionalPrice" description="Null: nothing trades."/>
    <field name="quantity" id="3" type="quantity"/>
    <field name="imbalance" id="4" type="count64" description="Bought less sold at that price; positive: buyers are left."/>
    <field name="stage" id="5" type="AuctionStage"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
    <field name="pad3" id="8" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedTradeBusted" id="415" sinceVersion="2" description="BST-1. FeedStatistics follows, as it is without the trade or with its new price.">
    <field name="header" id="1" type="feedHeader"/>
    <field name="tradeId" id="2" type="id64"/>
    <field name="price" id="3" type="price"/>
    <field name="quantity" id="4" type="quantity"/>
    <field name="correctedPrice" id="5" type="optionalPrice" description="Null: there is no trade any more."/>
  </sbe:message>
  <sbe:message name="FeedInstrumentRemoved" id="416" sinceVersion="2" description="INS-1: there is no such instrument any more, and no book.">
    <field name="header" id="1" type="feedHeader"/>
  </sbe:message>
  <sbe:message name="MissedTrade" id="417" sinceVersion="2" description="What FeedTrade or FeedTradeBusted told of a trade.">
    <field name="sequence" id="1" type="id64" description="Of the record."/>
    <field name="timeNs" id="2" type="timeNs" description="Engine time of the record."/>
    <field name="tradeId" id="3" type="id64" description="Counts the instrument's trades from 1."/>
    <field name="price" id="4" type="price"/>
    <field name="quantity" id="5" type="quantity"/>
    <field name="correctedPrice" id="6" type="optionalPrice" description="Of a trade corrected; else null."/>
    <field name="instrument" id="7" type="id32"/>
    <field name="aggressorSide" id="8" type="Side" presence="optional" description="Null: a trade of an auction, or busted."/>
    <field name="busted" id="9" type="pad8" description="1: told before, the trade is none any more, or has the corrected price."/>
    <field name="pad1" id="10" type="pad16"/>
  </sbe:message>
  <sbe:message name="FeedInstrumentTerms" id="418" sinceVersion="2" description="Behind each FeedInstrument, once there are any. Not counted among the instrument's messages, so that older receivers pass over it.">
    <field name="terms" id="1" type="instrumentTerms"/>
    <field name="instrument" id="2" type="id32"/>
    <field name="pad1" id="3" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedTop" id="420" description="L1. A side without orders has a null price.">
    <field name="header" id="1" type="feedHeader"/>
    <field name="bidPrice" id="2" type="optionalPrice"/>
    <field name="bidQuantity" id="3" type="quantity"/>
    <field name="askPrice" id="4" type="optionalPrice"/>
    <field name="askQuantity" id="5" type="quantity"/>
    <field name="bidOrders" id="6" type="count32"/>
    <field name="askOrders" id="7" type="count32"/>
  </sbe:message>
  <sbe:message name="FeedLevel" id="421" description="L2: a price level as it stands.">
    <field name="header" id="1" type="feedHeader"/>
    <field name="price" id="2" type="price"/>
    <field name="quantity" id="3" type="quantity" description="Displayed, of all its orders; 0: the level is gone. Long.MAX_VALUE where the sum is larger."/>
    <field name="orders" id="4" type="count32"/>
    <field name="side" id="5" type="Side"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
  </sbe:message>
  <sbe:message name="FeedOrderAdded" id="422" description="L3: an order joins the end of its price level.">
    <field name="header" id="1" type="feedHeader"/>
    <field name="displayId" id="2" type="id64" description="The execution id of the event by which it joined, which its owner is told: so it rises along a level, and changes when priority is lost."/>
    <field name="price" id="3" type="price"/>
    <field name="quantity" id="4" type="quantity" description="Displayed."/>
    <field name="side" id="5" type="Side"/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
    <field name="pad3" id="8" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedOrderReduced" id="423" description="L3: it displays less, in its place.">
    <field name="header" id="1" type="feedHeader"/>
    <field name="displayId" id="2" type="id64"/>
    <field name="quantity" id="3" type="quantity" description="Displayed from now on."/>
    <field name="tradeId" id="4" type="id64" description="That did it; 0: none."/>
  </sbe:message>
  <sbe:message name="FeedOrderRemoved" id="424" description="L3.">
    <field name="header" id="1" type="feedHeader"/>
    <field name="displayId" id="2" type="id64"/>
    <field name="tradeId" id="3" type="id64" description="That did it; 0: none."/>
  </sbe:message>

  <!--
    What a publisher of market data keeps of itself in a file, so that it need not begin with the journal's first record.
    Never sent. Parts of a FeedSaved and messages behind it, back to back: for each instrument FeedInstrument, FeedState,
    FeedStatistics, the newest FeedAuction if there was one, FeedSavedInstrument, and its FeedSavedOrders, bids before
    asks, each best first and oldest first within a price; then FeedSavedTrades, oldest first: those that may still be
    busted, which the FeedStatistics before don't hold. The file ends with the Xxh64 of all bytes before.
  -->
  <sbe:message name="FeedSaved" id="430">
    <field name="sequence" id="1" type="id64" description="Of the record that the state is after."/>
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
    <field name="length" id="12" type="count32" description="Of this part, in bytes, header included."/>
  </sbe:message>
  <sbe:message name="FeedSavedInstrument" id="431">
    <field name="topSequence" id="1" type="count64" description="Of the instrument on the channel TOP."/>
    <field name="levelsSequence" id="2" type="count64"/>
    <field name="ordersSequence" id="3" type="count64"/>
    <field name="instrument" id="4" type="id32"/>
    <field name="pad1" id="5" type="pad32"/>
  </sbe:message>
  <sbe:message name="FeedSavedOrder" id="432">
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
  <sbe:message name="FeedSavedTrade" id="433" sinceVersion="2">
    <field name="tradeId" id="1" type="id64"/>
    <field name="price" id="2" type="price"/>
    <field name="quantity" id="3" type="quantity" description="0: it was busted."/>
    <field name="timeNs" id="4" type="timeNs" description="Engine time of its record."/>
    <field name="instrument" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>

  <!--
    Drop copy, DRP-1. A subscription is a row of reports, those of its filter's orders, each linked to the one before, so
    that a hole shows; from any execution id on. A report is a function of the journal but for that link.
  -->
  <sbe:message name="ExecutionReport" id="450" description="One event of one order, or a command rejected.">
    <field name="executionId" id="1" type="id64" description="Of the event; what a subscription begins from."/>
    <field name="previousExecutionId" id="2" type="id64" description="Of the subscription's report before this; of its first: the execution id that it was asked to begin from, minus one."/>
    <field name="sequence" id="3" type="id64" description="Of the record."/>
    <field name="timeNs" id="4" type="timeNs" description="Engine time of the record."/>
    <field name="eventNumber" id="5" type="count64" description="Of the session."/>
    <field name="commandNumber" id="6" type="count64" description="Of the session's command that did it; 0 if another's, or none's."/>
    <field name="orderId" id="7" type="id64" description="0 where a rejected command named none."/>
    <field name="clientOrderId" id="8" type="clientOrderId"/>
    <field name="tradeId" id="9" type="id64" description="0 but on TRADE, SETTLED, BUSTED and CORRECTED."/>
    <field name="price" id="10" type="optionalPrice" description="The order's limit, on NEW, AMENDED, CANCELLED and EXPIRED; null where it has none."/>
    <field name="quantity" id="11" type="optionalQuantity" description="The order's total; null on REJECTED, and on what came with version 2."/>
    <field name="leavesQuantity" id="12" type="quantity" description="0 on what came with version 2 but PREVENTED."/>
    <field name="executedQuantity" id="13" type="quantity" description="So far, this included; 0 on what came with version 2."/>
    <field name="lastPrice" id="14" type="optionalPrice" description="Of the trade, on CORRECTED the new one; of the trade that triggered it; at which a match was prevented. Else null."/>
    <field name="lastQuantity" id="15" type="quantity" description="Traded, cancelled, expired, prevented or busted by this, else 0."/>
    <field name="instrument" id="16" type="id32"/>
    <field name="session" id="17" type="id32" description="Whose order it is."/>
    <field name="participant" id="18" type="id32" description="Of that session: the firm."/>
    <field name="initiator" id="19" type="id32" description="Session whose command did it: the order's own, or an operator's, who cancelled or busted. 0: time did, or another trader's command, which isn't told, as on TRADE."/>
    <field name="execType" id="20" type="ExecType"/>
    <field name="side" id="21" type="Side" presence="optional" description="Null on REJECTED."/>
    <field name="liquidity" id="22" type="Liquidity" presence="optional" description="Null but on TRADE and PREVENTED."/>
    <field name="endReason" id="23" type="EndReason" presence="optional" description="Null but on CANCELLED and EXPIRED."/>
    <field name="reason" id="24" type="Reason" description="NONE but on REJECTED."/>
    <field name="pad1" id="25" type="pad8"/>
    <field name="commandTemplate" id="26" type="templateNumber" description="Of the rejected command, else 0."/>
    <field name="fee" id="27" type="count64" sinceVersion="2" description="Of SETTLED, in the asset; negative: a rebate."/>
    <field name="asset" id="28" type="id32" sinceVersion="2" description="0 but on SETTLED."/>
    <field name="account" id="29" type="optionalId32" sinceVersion="2" description="Of the order; 0: none. Null: not known any more, of an order from before the journal's first record or one that ended long ago."/>
  </sbe:message>
  <sbe:message name="DropCopyHeartbeat" id="451" description="Sent while a subscription is silent, so that a lost tail shows.">
    <field name="lastExecutionId" id="1" type="id64" description="Of its last report, or what its first would link to."/>
    <field name="throughExecutionId" id="2" type="id64" description="Up to which it tells everything."/>
    <field name="sequence" id="3" type="id64" description="Up to which it tells everything."/>
    <field name="timeNs" id="4" type="timeNs" description="Engine time of that record."/>
    <field name="epoch" id="5" type="id64"/>
  </sbe:message>
  <sbe:message name="DropCopyRequest" id="452" description="Begins a subscription, or begins it again behind a hole.">
    <field name="fromExecutionId" id="1" type="id64" description="The first wanted, from 1."/>
    <field name="participant" id="2" type="id32" description="The firm; 0: every firm."/>
    <field name="session" id="3" type="id32" description="0: every session of the firm."/>
    <field name="account" id="4" type="id32" sinceVersion="2" description="0 or absent: every account, and what is of none. Reports whose account isn't known are told to everyone."/>
    <field name="pad1" id="5" type="pad32" sinceVersion="2"/>
  </sbe:message>
  <sbe:message name="DropCopyRefused" id="453" description="There is no such subscription, or none any more.">
    <field name="fromExecutionId" id="1" type="id64" description="As asked."/>
    <field name="firstSequence" id="2" type="id64" description="Of the oldest record that the journal holds; 0: none."/>
    <field name="participant" id="3" type="id32" description="As asked."/>
    <field name="session" id="4" type="id32" description="As asked."/>
    <field name="result" id="5" type="QueryResult" description="NOT_AUTHORISED, or FORGOTTEN: the journal doesn't hold any more what it takes."/>
    <field name="pad1" id="6" type="pad8"/>
    <field name="pad2" id="7" type="pad16"/>
    <field name="account" id="8" type="id32" description="As asked; 0 in version 1."/>
  </sbe:message>
  <sbe:message name="ReportedOrder" id="454" sinceVersion="2" description="Stands behind an ExecutionReport in one message with it: the order as the event left it, on every report. Older publishers send none.">
    <field name="leavesQuantity" id="1" type="optionalQuantity" description="FIX 151: open; 0 of an order that is over, or was rejected. Null: not known."/>
    <field name="executedQuantity" id="2" type="optionalQuantity" description="FIX 14: so far, busted trades included. Null: not known."/>
    <field name="side" id="3" type="Side" presence="optional" description="Null: not known. What isn't known is of an order from before the journal's first record, or one that ended long ago, or a rejected command named no order by its id."/>
    <field name="pad1" id="4" type="pad8"/>
    <field name="pad2" id="5" type="pad16"/>
    <field name="pad3" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="DropCopyBeginning" id="455" sinceVersion="2" description="Stands behind a DropCopyRefused in one message with it. Older publishers send none.">
    <field name="firstExecutionId" id="1" type="id64" description="The oldest that a subscription can begin from; 0: there is none, or it isn't to be told."/>
  </sbe:message>

  <!-- Queries to a site's outcome store, outside the log: OUT-1 -->
  <sbe:message name="OutcomeQuery" id="310" description="Asks what became of a command.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="commandNumber" id="2" type="count64"/>
    <field name="logonSequence" id="3" type="id64" description="Of the LogonAccepted it was sent under. 0: not told, and the answer is never NEVER_SEQUENCED."/>
    <field name="requiredSequence" id="4" type="id64" description="That the store must have reached; 0: none."/>
    <field name="timeoutNs" id="5" type="count64" description="How long to wait for that before LAGGING."/>
    <field name="session" id="6" type="id32"/>
    <field name="pad1" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="OrderQuery" id="311" description="Asks for an order's status.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="orderId" id="2" type="id64" description="0: session and client order id name it, the newest order of that name."/>
    <field name="clientOrderId" id="3" type="clientOrderId"/>
    <field name="requiredSequence" id="4" type="id64" description="That the store must have reached; 0: none."/>
    <field name="timeoutNs" id="5" type="count64" description="How long to wait for that before LAGGING."/>
    <field name="session" id="6" type="id32"/>
    <field name="pad1" id="7" type="pad32"/>
  </sbe:message>
  <sbe:message name="TradeQuery" id="312">
    <field name="correlationId" id="1" type="id64"/>
    <field name="tradeId" id="2" type="id64"/>
    <field name="requiredSequence" id="3" type="id64" description="That the store must have reached; 0: none."/>
    <field name="timeoutNs" id="4" type="count64" description="How long to wait for that before LAGGING."/>
    <field name="instrument" id="5" type="id32"/>
    <field name="pad1" id="6" type="pad32"/>
  </sbe:message>
  <sbe:message name="OutcomeAnswer" id="320" description="What its record decided; the order's later life is the order's status. Fields are 0 where the result or the status leaves nothing to tell.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="sequence" id="2" type="id64" description="That the store had reached."/>
    <field name="firstSequence" id="16" type="id64" description="Of the first record that the store was made from: what only earlier ones tell is not known. 0: there is no store."/>
    <field name="commandNumber" id="3" type="count64"/>
    <field name="decidedSequence" id="4" type="id64"/>
    <field name="decidedTimeNs" id="5" type="timeNs"/>
    <field name="orderId" id="6" type="id64" description="That the command created or named, else 0."/>
    <field name="digest" id="7" type="hash64" description="Of the command that was decided under the number; tells whether it is the one meant."/>
    <field name="session" id="8" type="id32"/>
    <field name="commandTemplate" id="9" type="templateNumber"/>
    <field name="result" id="10" type="QueryResult"/>
    <field name="status" id="11" type="OutcomeStatus"/>
    <field name="reason" id="12" type="Reason" description="Of REJECTED, else NONE."/>
    <field name="pad1" id="13" type="pad8"/>
    <field name="pad2" id="14" type="pad16"/>
    <field name="pad3" id="15" type="pad32"/>
  </sbe:message>
  <sbe:message name="OrderAnswer" id="321" description="Fields are 0 where the result is not ANSWERED.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="sequence" id="2" type="id64" description="That the store had reached."/>
    <field name="firstSequence" id="25" type="id64" description="Of the first record that the store was made from: what only earlier ones tell is not known. 0: there is no store."/>
    <field name="orderId" id="3" type="id64"/>
    <field name="clientOrderId" id="4" type="clientOrderId" description="The newest."/>
    <field name="price" id="5" type="optionalPrice" description="Null on a market order."/>
    <field name="quantity" id="6" type="quantity" description="The total as entered or last amended, less what self-trade prevention took off: executed, open, and what was cancelled or expired."/>
    <field name="executedQuantity" id="7" type="quantity"/>
    <field name="openQuantity" id="8" type="quantity"/>
    <field name="averagePrice" id="9" type="optionalPrice" description="Of what executed, corrections included, rounded down; null before the first execution, and where the journal no longer holds them all."/>
    <field name="averageRemainder" id="10" type="count64" description="In executedQuantity-ths of a price unit, to be added to the average for its exact value."/>
    <field name="lastExecutionId" id="11" type="id64" description="Of the newest event that changed what this tells."/>
    <field name="acceptedSequence" id="12" type="id64" description="0 where the journal no longer holds it."/>
    <field name="lastSequence" id="13" type="id64" description="Of the newest record about the order."/>
    <field name="lastTimeNs" id="14" type="timeNs" description="Of that record."/>
    <field name="session" id="15" type="id32"/>
    <field name="instrument" id="16" type="id32"/>
    <field name="result" id="17" type="QueryResult"/>
    <field name="status" id="18" type="OutcomeStatus"/>
    <field name="endReason" id="19" type="EndReason" presence="optional" description="Of CANCELLED and EXPIRED, else null."/>
    <field name="side" id="20" type="Side" presence="optional"/>
    <field name="orderType" id="21" type="OrderType" presence="optional" description="Null where the journal no longer holds it, as the time in force."/>
    <field name="timeInForce" id="22" type="TimeInForce" presence="optional"/>
    <field name="execInst" id="23" type="ExecInst"/>
    <field name="pad1" id="24" type="pad8"/>
  </sbe:message>
  <sbe:message name="TradeAnswer" id="322" description="Order and session of a side that belongs to another participant are 0, as is all where the result is not ANSWERED.">
    <field name="correlationId" id="1" type="id64"/>
    <field name="sequence" id="2" type="id64" description="That the store had reached."/>
    <field name="firstSequence" id="16" type="id64" description="Of the first record that the store was made from: what only earlier ones tell is not known. 0: there is no store."/>
    <field name="tradeId" id="3" type="id64"/>
    <field name="price" id="4" type="price"/>
    <field name="quantity" id="5" type="quantity"/>
    <field name="tradeSequence" id="6" type="id64"/>
    <field name="tradeTimeNs" id="7" type="timeNs"/>
    <field name="aggressorOrderId" id="8" type="id64" description="In an auction, which has no aggressor: the buyer's."/>
    <field name="makerOrderId" id="9" type="id64" description="In an auction: the seller's."/>
    <field name="aggressorSession" id="10" type="id32"/>
    <field name="makerSession" id="11" type="id32"/>
    <field name="instrument" id="12" type="id32"/>
    <field name="aggressorSide" id="13" type="Side" presence="optional" description="Null: an auction's trade."/>
    <field name="result" id="14" type="QueryResult"/>
    <field name="busted" id="15" type="pad8" description="1: it was, and is no trade any more. A correction shows in the price."/>
    <field name="pad1" id="17" type="pad8"/>
  </sbe:message>
</sbe:messageSchema>
