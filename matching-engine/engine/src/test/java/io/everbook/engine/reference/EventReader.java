package io.everbook.engine.reference;

import io.everbook.api.Xxh64;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.BalanceChange;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.EndReason;
import io.everbook.protocol.EntryResult;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Liquidity;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.Side;
import io.everbook.protocol.StateReason;
import io.everbook.protocol.TimeInForce;
import io.everbook.protocol.WithdrawalState;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads an engine's event bytes by layouts taken from the schema by hand. Padding, flags without a meaning, lengths and
 * versions that are not the schema's are errors.
 */
final class EventReader {
    private static final ByteOrder LITTLE = ByteOrder.LITTLE_ENDIAN;
    private static final int MESSAGE_HEADER = 8;
    private static final int EVENT_HEADER = 48;
    private static final Map<Integer, String> LAYOUTS = Map.ofEntries(
        Map.entry(100, "LogonAccepted connection:8 epoch:8 lastCommandNumber:8 lastEventNumber:8 lastEventSequence:8 "
            + "participant:4 window:4"),
        Map.entry(101, "TestResponse epoch:8 lastCommandNumber:8 lastEventNumber:8 lastEventSequence:8"),
        Map.entry(102, "CommandRefused commandNumber:8 expectedCommandNumber:8 commandTemplate:2 reason:Reason -:1 "
            + "-:4"),
        Map.entry(103, "AlreadyDecided commandNumber:8 decidedSequence:8 orderId:8 result:Reason -:1 -:2 -:4"),
        Map.entry(106, "SessionRestated lastSequence:8 lastCommandNumber:8 lastEventNumber:8 generation:4 -:4"),
        Map.entry(110, "CommandRejected commandNumber:8 orderId:8 clientOrderId:16 commandTemplate:2 reason:Reason "
            + "-:1 instrument:4"),
        Map.entry(111, "OrderAccepted commandNumber:8 orderId:8 clientOrderId:16 price:8 quantity:8 instrument:4 "
            + "side:Side orderType:OrderType timeInForce:TimeInForce execInst:1 account:4 -:4"),
        Map.entry(112, "OrderExecuted tradeId:8 orderId:8 clientOrderId:16 price:8 quantity:8 leavesQuantity:8 "
            + "executedQuantity:8 instrument:4 side:Side liquidity:Liquidity -:2"),
        Map.entry(113, "OrderCancelled commandNumber:8 orderId:8 clientOrderId:16 price:8 quantity:8 "
            + "executedQuantity:8 instrument:4 side:Side reason:EndReason -:2"),
        Map.entry(114, "OrderExpired orderId:8 clientOrderId:16 price:8 quantity:8 executedQuantity:8 instrument:4 "
            + "side:Side reason:EndReason -:2"),
        Map.entry(115, "OrderAmended commandNumber:8 orderId:8 clientOrderId:16 price:8 quantity:8 leavesQuantity:8 "
            + "instrument:4 side:Side priorityKept:1 -:2"),
        Map.entry(116, "MassCancelled commandNumber:8 cancelled:4 remaining:4"),
        Map.entry(117, "OrderTriggered orderId:8 clientOrderId:16 price:8 instrument:4 -:4"),
        Map.entry(118, "OrderDisplayed orderId:8 displayId:8 price:8 quantity:8 instrument:4 side:Side -:1 -:2"),
        Map.entry(119, "MatchPrevented preventedMatchId:8 orderId:8 clientOrderId:16 price:8 quantity:8 "
            + "leavesQuantity:8 otherOrderId:8 instrument:4 side:Side liquidity:Liquidity mode:SelfTrade -:1"),
        Map.entry(120, "ParticipantDefined commandNumber:8 participant:4 -:4"),
        Map.entry(121, "SessionDefined commandNumber:8 newSession:4 participant:4 window:4 roles:1 -:1 -:2"),
        Map.entry(122, "InstrumentDefined commandNumber:8 tickSize:8 lotSize:8 minPrice:8 maxPrice:8 minQuantity:8 "
            + "maxQuantity:8 instrument:4 state:State -:1 -:2"),
        Map.entry(123, "InstrumentStateChanged commandNumber:8 instrument:4 state:State reason:StateReason "
            + "-:2"),
        Map.entry(124, "LogicVersionChanged commandNumber:8 logicVersion:4 -:4"),
        Map.entry(130, "OrderInstructions orderId:8 stopPrice:8 displayQuantity:8 minQuantity:8 expireTimeNs:8 "
            + "quoteAmount:8 protection:8 linkedOrderId:8 trailing:4 contingency:Contingency "
            + "selfTradePrevention:SelfTrade tie:2"),
        Map.entry(132, "MassQuoteAccepted commandNumber:8 quoteId:8 entered:4 unprocessed:4"),
        Map.entry(133, "MarketMakerProtectionTriggered quantity:8 instrument:4 -:4"),
        Map.entry(134, "DeadMansSwitchSet commandNumber:8 dueNs:8"),
        Map.entry(135, "MarketMakerProtectionSet commandNumber:8 windowNs:8 quantityLimit:8 instrument:4 -:4"),
        Map.entry(140, "InstrumentRulesChanged commandNumber:8 staticPrice:8 minNotional:8 breakerBucketNs:8 callNs:8 "
            + "indicativeIntervalNs:8 minAllocation:8 entryBand:4 executionBand:4 breakerBand:4 breakerBuckets:4 "
            + "maxOpenOrders:4 maxElections:4 baseAsset:4 quoteAsset:4 allocation:Allocation -:1 -:2 instrument:4"),
        Map.entry(141, "InstrumentRemoved commandNumber:8 instrument:4 remaining:4"),
        Map.entry(142, "InstrumentStateScheduled commandNumber:8 atNs:8 instrument:4 state:State -:1 -:2"),
        Map.entry(143, "Uncrossed price:8 quantity:8 imbalance:8 instrument:4 -:4"),
        Map.entry(144, "IndicativePrice price:8 quantity:8 imbalance:8 instrument:4 -:4"),
        Map.entry(145, "AccountDefined commandNumber:8 account:4 participant:4 tradeGroup:4 -:4"),
        Map.entry(146, "AccountChanged commandNumber:8 account:4 cancelled:4 remaining:4 enabled:1 -:1 -:2"),
        Map.entry(147, "SessionChanged commandNumber:8 graceNs:8 throttleWindowNs:8 throttleLimit:4 targetSession:4 "
            + "account:4 selfTradePrevention:SelfTrade disconnectPolicy:Policy -:2"),
        Map.entry(148, "BalanceAdjusted commandNumber:8 balance:8 reserved:8 account:4 asset:4"),
        Map.entry(149, "FeesSet commandNumber:8 account:4 instrument:4 makerRate:4 takerRate:4"),
        Map.entry(150, "TradeBusted commandNumber:8 tradeId:8 price:8 quantity:8 correctedPrice:8 orderId:8 "
            + "instrument:4 side:Side -:1 -:2"),
        Map.entry(151, "FillSettled tradeId:8 orderId:8 fee:8 account:4 asset:4"),
        Map.entry(152, "PolicyFailed name:32 instrument:4 policy:1 -:1 -:2"),
        Map.entry(154, "CommandAccepted commandNumber:8 commandTemplate:2 -:2 -:4"),
        Map.entry(156, "InstrumentTermsChanged commandNumber:8 terms:356 -:4 instrument:4 -:4"),
        Map.entry(157, "OrderRepeated commandNumber:8 orderId:8 clientOrderId:16 executedQuantity:8 leavesQuantity:8 "
            + "instrument:4 endReason:EndReason -:1 -:2"),
        Map.entry(158, "CancelFailed commandNumber:8 orderId:8 clientOrderId:16 instrument:4 reason:Reason -:1 -:2"),
        Map.entry(159, "MatchingPaused orderId:8 instrument:4 -:4"),
        Map.entry(160, "MatchingResumed orderId:8 instrument:4 -:4"),
        Map.entry(161, "SettlementFailed tradeId:8 instrument:4 reason:Reason -:1 -:2"),
        Map.entry(162, "BalanceChanged amount:8 available:8 reserved:8 held:8 requestId:16 referenceHigh:16 "
            + "referenceLow:16 account:4 asset:4 participant:4 counterparty:4 change:Change duplicate:1 -:2 -:4"),
        Map.entry(163, "WithdrawalUpdated commandNumber:8 withdrawalId:8 requestId:16 amount:8 fee:8 "
            + "destinationHigh:16 destinationLow:16 account:4 asset:4 channel:4 refund:4 expireTimeNs:8 "
            + "commitSequence:8 claim:8 lastEntry:8 generation:4 state:Withdrawal restated:1 -:2"),
        Map.entry(164, "EntryApplied commandNumber:8 entry:8 channel:4 result:Result repeated:1 -:2"),
        Map.entry(165, "ChannelStatus commandNumber:8 lastEntry:8 continueAfter:8 safeSequence:8 channel:4 "
            + "generation:4 state:Channel -:1 -:2 -:4"),
        Map.entry(166, "SafeReached safeSequence:8"),
        Map.entry(167, "TransferBooked commandNumber:8 requestId:16 repeated:1 -:1 -:2 -:4"),
        Map.entry(168, "NameChanged id:4 kind:1 -:1 -:2 name:40"));

    private static final Map<Integer, List<Field>> FIELDS = LAYOUTS.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, layout -> Field.of(layout.getValue())));

    private EventReader() {
    }

    static List<String> names() {
        return LAYOUTS.values().stream().map(layout -> layout.substring(0, layout.indexOf(' '))).toList();
    }

    static List<Event> readAll(final DirectBuffer buffer, final int offset, final int length, final int count) {
        final List<Event> events = new ArrayList<>(count);
        int position = offset;
        while (position < offset + length) {
            events.add(read(buffer, position));
            position += MESSAGE_HEADER + u16(buffer, position);
        }
        require(position == offset + length && events.size() == count,
            "events end at " + position + " not " + (offset + length) + ", " + events.size() + " not " + count);
        return events;
    }

    private static Event read(final DirectBuffer buffer, final int at) {
        final List<Field> fields = FIELDS.get(u16(buffer, at + 2));
        require(fields != null, "no event of template " + u16(buffer, at + 2));
        require(u16(buffer, at + 4) == CommandBytes.SCHEMA && u16(buffer, at + 6) == CommandBytes.VERSION,
            "schema or version");
        final Event event = header(new Event(fields.get(0).name), buffer, at + MESSAGE_HEADER);
        int position = at + MESSAGE_HEADER + EVENT_HEADER;
        for (final Field field : fields.subList(1, fields.size())) {
            position += field(event, field, buffer, position);
        }
        require(position == at + MESSAGE_HEADER + u16(buffer, at), "block length of " + event.name());
        return event;
    }

    private static Event header(final Event event, final DirectBuffer buffer, final int at) {
        final int flags = buffer.getByte(at + 46) & 0xFF;
        require(flags <= 3 && buffer.getByte(at + 47) == 0, "flags " + flags + " or reserved");
        return event.with("sequence", i64(buffer, at)).with("timeNs", i64(buffer, at + 8))
            .with("executionId", i64(buffer, at + 16)).with("eventNumber", i64(buffer, at + 24))
            .with("previousSequence", i64(buffer, at + 32)).with("session", i32(buffer, at + 40))
            .with("partition", u16(buffer, at + 44))
            .with("terminal", flags & 1).with("lastOfRecord", flags >> 1);
    }

    private static int field(final Event event, final Field field, final DirectBuffer buffer, final int at) {
        if (field.size == 0) {
            event.with(field.name, constant(field.type, (short) (buffer.getByte(at) & 0xFF)));
            return 1;
        }
        if (field.size == 16) {
            event.with(field.name, new ClientId(i64(buffer, at), i64(buffer, at + 8)));
        } else if ("-".equals(field.name)) {
            require(number(buffer, at, field.size) == 0, "padding of " + event.name());
        } else {
            event.with(field.name, number(buffer, at, field.size));
        }
        return field.size;
    }

    private static Enum<?> constant(final String type, final short value) {
        return switch (type) {
            case "Reason" -> Reason.get(value);
            case "Side" -> Side.get(value);
            case "OrderType" -> OrderType.get(value);
            case "TimeInForce" -> TimeInForce.get(value);
            case "Liquidity" -> Liquidity.get(value);
            case "EndReason" -> EndReason.get(value);
            case "State" -> InstrumentState.get(value);
            case "StateReason" -> StateReason.get(value);
            case "SelfTrade" -> SelfTradePrevention.get(value);
            case "Contingency" -> Contingency.get(value);
            case "Allocation" -> Allocation.get(value);
            case "Policy" -> DisconnectPolicy.get(value);
            case "Withdrawal" -> WithdrawalState.get(value);
            case "Result" -> EntryResult.get(value);
            case "Channel" -> ChannelState.get(value);
            case "Change" -> BalanceChange.get(value);
            default -> throw new IllegalStateException(type);
        };
    }

    private static long number(final DirectBuffer buffer, final int at, final int size) {
        return switch (size) {
            case 1 -> buffer.getByte(at) & 0xFF;
            case 2 -> u16(buffer, at);
            case 4 -> i32(buffer, at);
            case 8 -> i64(buffer, at);
            default -> Xxh64.hash(buffer, at, size, 0);
        };
    }

    private static int u16(final DirectBuffer buffer, final int at) {
        return buffer.getShort(at, LITTLE) & 0xFFFF;
    }

    private static int i32(final DirectBuffer buffer, final int at) {
        return buffer.getInt(at, LITTLE);
    }

    private static long i64(final DirectBuffer buffer, final int at) {
        return buffer.getLong(at, LITTLE);
    }

    private static void require(final boolean condition, final String what) {
        if (!condition) {
            throw new AssertionError("event bytes: " + what);
        }
    }

    /**
     * A word of a layout: the event's name, or a field with its size in bytes, 0 where it is an enum.
     */
    private record Field(String name, String type, int size) {
        static List<Field> of(final String layout) {
            return Stream.of(layout.split(" ")).map(word -> word.split(":")).map(parts -> {
                final String type = parts.length == 1 ? "" : parts[1];
                final boolean sized = !type.isEmpty() && Character.isDigit(type.charAt(0));
                return new Field(parts[0].intern(), type, sized ? Integer.parseInt(type) : 0);
            }).toList();
        }
    }
}
