package io.everbook.engine.command;

import io.everbook.api.PositionTie;
import io.everbook.api.internal.Feature;
import io.everbook.api.internal.NamedFields;
import io.everbook.engine.book.SpecialTerms;
import io.everbook.engine.session.Role;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.AmendSpecialOrderDecoder;
import io.everbook.protocol.CallPrices;
import io.everbook.protocol.CallTies;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.CancelReplaceMode;
import io.everbook.protocol.ChangeInstrumentRulesDecoder;
import io.everbook.protocol.ChangeInstrumentStateDecoder;
import io.everbook.protocol.ChangeInstrumentTermsDecoder;
import io.everbook.protocol.ChangePolicyDecoder;
import io.everbook.protocol.ChangeSessionDecoder;
import io.everbook.protocol.CloseReason;
import io.everbook.protocol.ConnectionClosedDecoder;
import io.everbook.protocol.Contingency;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.DefineInstrumentDecoder;
import io.everbook.protocol.DefineSessionDecoder;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.InstrumentTermsDecoder;
import io.everbook.protocol.MassCancelDecoder;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.OrderLegDecoder;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.PegPrice;
import io.everbook.protocol.PolicyKind;
import io.everbook.protocol.Reason;
import io.everbook.protocol.ScheduleInstrumentStateDecoder;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.SetNameDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.SiteDecreeDecoder;
import io.everbook.protocol.SteerReopeningDecoder;
import io.everbook.protocol.Steering;
import io.everbook.protocol.TimeInForce;

import java.util.function.Predicate;

/**
 * Validates the raw enum and bit set fields of a command against the schema, so that later decoding sees only known
 * values. An undefined bit in a set is invalid too. The command's length must have been checked.
 */
public final class FieldCheck {
    /** The null value of an enum field. */
    public static final int NO_ENUM = Side.NULL_VAL.value();

    private static final int BUY = Side.BUY.value();
    private static final int SELL = Side.SELL.value();
    private static final int PLAIN_INSTRUCTIONS = 1;
    private static final int SPECIAL_INSTRUCTIONS = 7;
    private static final int VENUE_INSTRUCTIONS = SPECIAL_INSTRUCTIONS | OrderTerms.REDUCE_ONLY | OrderTerms.FOLLOWS;
    private static final int PLAIN_TYPES = 1 << OrderType.MARKET.value() | 1 << OrderType.LIMIT.value();
    private static final int TYPES = bits(OrderType.values());
    private static final int TIMES = bits(TimeInForce.values());
    private static final int PLAIN_TIMES = TIMES & ~(1 << TimeInForce.GTD.value());

    private final NewSpecialOrderDecoder specialOrder = new NewSpecialOrderDecoder();
    private final NewOrderListDecoder orderList = new NewOrderListDecoder();
    private final AmendSpecialOrderDecoder amendSpecial = new AmendSpecialOrderDecoder();
    private final ChangeSessionDecoder changeSession = new ChangeSessionDecoder();
    private final MassCancelDecoder massCancel = new MassCancelDecoder();
    private final DefineSessionDecoder defineSession = new DefineSessionDecoder();
    private final DefineInstrumentDecoder defineInstrument = new DefineInstrumentDecoder();
    private final ChangeInstrumentRulesDecoder changeRules = new ChangeInstrumentRulesDecoder();
    private final ChangeInstrumentStateDecoder changeState = new ChangeInstrumentStateDecoder();
    private final ScheduleInstrumentStateDecoder scheduleState = new ScheduleInstrumentStateDecoder();
    private final ConnectionClosedDecoder connectionClosed = new ConnectionClosedDecoder();
    private final Predicate<Feature> inForce;

    /** The values of a feature are invalid until it is in force, as they are for older builds. */
    public FieldCheck(final Predicate<Feature> inForce) {
        this.inForce = inForce;
    }

    /** {@return INVALID_FIELD where an enum or a set has a value that the schema does not name, else NONE} */
    public Reason fault(final IncomingCommand command) {
        final boolean valid = switch (command.templateId()) {
            case NewOrderDecoder.TEMPLATE_ID -> isValidOrder(command);
            case NewSpecialOrderDecoder.TEMPLATE_ID -> isValidSpecialOrder(command);
            case NewOrderListDecoder.TEMPLATE_ID -> isValidList(command);
            case AmendSpecialOrderDecoder.TEMPLATE_ID -> isValidSpecialAmend(command);
            case MassCancelDecoder.TEMPLATE_ID -> isValidMassCancel(command);
            case DefineSessionDecoder.TEMPLATE_ID -> isValidSession(command);
            case ChangeSessionDecoder.TEMPLATE_ID -> isValidSessionChange(command);
            case DefineInstrumentDecoder.TEMPLATE_ID -> isValidInstrument(command);
            case ChangeInstrumentRulesDecoder.TEMPLATE_ID -> isValidRules(command);
            case ChangeInstrumentStateDecoder.TEMPLATE_ID -> isValidChange(command);
            case ScheduleInstrumentStateDecoder.TEMPLATE_ID -> isValidSchedule(command);
            case ConnectionClosedDecoder.TEMPLATE_ID -> isValidClosing(command);
            case ChangePolicyDecoder.TEMPLATE_ID -> isValidPolicy(command);
            case CancelReplaceDecoder.TEMPLATE_ID -> isValidReplacement(command);
            case ChangeInstrumentTermsDecoder.TEMPLATE_ID -> areValidTerms(command);
            case SteerReopeningDecoder.TEMPLATE_ID ->
                isUpTo(Steering.OUTAGE.value(), command.byteAt(SteerReopeningDecoder.steeringEncodingOffset()));
            case SetNameDecoder.TEMPLATE_ID ->
                isUpTo(NameKind.CALENDAR.value(), command.byteAt(SetNameDecoder.kindEncodingOffset()));
            case SiteDecreeDecoder.TEMPLATE_ID ->
                isUpTo(DecreeKind.OUTAGE.value(), command.byteAt(SiteDecreeDecoder.kindEncodingOffset()));
            default -> true;
        };
        return valid ? Reason.NONE : Reason.INVALID_FIELD;
    }

    private boolean isValidReplacement(final IncomingCommand command) {
        final int mode = command.byteAt(CancelReplaceDecoder.modeEncodingOffset());
        return isValidSpecialOrder(command)
            && mode >= CancelReplaceMode.STOP_ON_FAILURE.value() && mode <= CancelReplaceMode.ALLOW_FAILURE.value();
    }

    private static boolean areValidTerms(final IncomingCommand command) {
        final int terms = ChangeInstrumentTermsDecoder.termsEncodingOffset();
        return command.byteAt(terms + InstrumentTermsDecoder.callPricesEncodingOffset()) <= CallPrices.TICKS.value()
            && command.byteAt(terms + InstrumentTermsDecoder.callTiesEncodingOffset()) <= CallTies.TURN.value();
    }

    private boolean isValidPolicy(final IncomingCommand command) {
        final int kind = command.byteAt(ChangePolicyDecoder.policyEncodingOffset());
        return kind >= PolicyKind.RISK.value() && kind <= PolicyKind.ALLOCATION.value()
            || kind == PolicyKind.EXTENSION.value() && inForce.test(Feature.EXTENSIONS);
    }

    /**
     * {@return whether the fields of a plain order have valid values}
     *
     * @param command a command of full length.
     */
    public static boolean isValidOrder(final IncomingCommand command) {
        return isSide(command.byteAt(NewOrderDecoder.sideEncodingOffset()))
            && isOneOf(PLAIN_TYPES, command.byteAt(NewOrderDecoder.orderTypeEncodingOffset()))
            && isOneOf(PLAIN_TIMES, command.byteAt(NewOrderDecoder.timeInForceEncodingOffset()))
            && command.byteAt(NewOrderDecoder.execInstEncodingOffset()) <= PLAIN_INSTRUCTIONS;
    }

    private boolean isValidSpecialOrder(final IncomingCommand command) {
        specialOrder.wrap(
            command.buffer(), command.bodyOffset(), NewSpecialOrderDecoder.BLOCK_LENGTH, command.version());
        final int tie = inForce.test(Feature.POSITION_ORDERS) ? NamedFields.tie(specialOrder) : 0;
        return isSide(specialOrder.sideRaw())
            && isOneOf(TYPES, specialOrder.orderTypeRaw())
            && isOneOf(TIMES, specialOrder.timeInForceRaw())
            && areInstructions(specialOrder.execInst().getRaw() & ~(tie == 0 ? 0 : OrderTerms.SPECIAL))
            && tie <= PositionTie.WHOLE.value()
            && (isSelfTrade(specialOrder.selfTradePreventionRaw()) || specialOrder.selfTradePreventionRaw() == NO_ENUM)
            && (isPeg(specialOrder.pegPriceRaw()) || specialOrder.pegPriceRaw() == NO_ENUM);
    }

    private boolean isValidList(final IncomingCommand command) {
        orderList.wrap(command.buffer(), command.bodyOffset(), NewOrderListDecoder.BLOCK_LENGTH, command.version());
        final int contingency = orderList.contingencyRaw();
        final Contingency last = inForce.test(Feature.POSITION_ORDERS) ? Contingency.BRACKET : Contingency.OTOCO;
        return isUpTo(last.value(), contingency)
            && isValidLeg(orderList.leg1())
            && isValidLeg(orderList.leg2())
            && (!hasThirdLeg(orderList) || isValidLeg(orderList.leg3()));
    }

    /** Whether a list has three legs. A bracket has a third if that leg has a side. */
    public static boolean hasThirdLeg(final NewOrderListDecoder list) {
        return list.contingencyRaw() == Contingency.OTOCO.value()
            || list.contingencyRaw() == Contingency.BRACKET.value() && list.leg3().sideRaw() != 0;
    }

    private boolean isValidLeg(final OrderLegDecoder leg) {
        return isSide(leg.sideRaw())
            && isOneOf(TYPES, leg.orderTypeRaw())
            && isOneOf(TIMES, leg.timeInForceRaw())
            && areInstructions(leg.execInst().getRaw());
    }

    private boolean isValidSpecialAmend(final IncomingCommand command) {
        amendSpecial.wrap(
            command.buffer(), command.bodyOffset(), AmendSpecialOrderDecoder.BLOCK_LENGTH, command.version());
        return (isOneOf(TYPES, amendSpecial.orderTypeRaw()) || amendSpecial.orderTypeRaw() == NO_ENUM)
            && (isOneOf(TIMES, amendSpecial.timeInForceRaw()) || amendSpecial.timeInForceRaw() == NO_ENUM);
    }

    private boolean isValidMassCancel(final IncomingCommand command) {
        massCancel.wrap(command.buffer(), command.bodyOffset(), MassCancelDecoder.BLOCK_LENGTH, command.version());
        return isSide(massCancel.sideRaw()) || massCancel.sideRaw() == Side.NULL_VAL.value();
    }

    private boolean isValidSession(final IncomingCommand command) {
        defineSession.wrap(command.buffer(), command.bodyOffset(), DefineSessionDecoder.BLOCK_LENGTH, 1);
        return defineSession.roles().getRaw() <= (inForce.test(Feature.SERVICE_ROLES) ? Role.ALL : Role.CUSTODY - 1);
    }

    private boolean isValidSessionChange(final IncomingCommand command) {
        changeSession.wrap(
            command.buffer(), command.bodyOffset(), ChangeSessionDecoder.BLOCK_LENGTH, command.version());
        return isSelfTrade(changeSession.selfTradePreventionRaw())
            && isDisconnectPolicy(changeSession.disconnectPolicyRaw());
    }

    private boolean isValidInstrument(final IncomingCommand command) {
        defineInstrument.wrap(command.buffer(), command.bodyOffset(), DefineInstrumentDecoder.BLOCK_LENGTH, 1);
        return isState(defineInstrument.stateRaw());
    }

    private boolean isValidChange(final IncomingCommand command) {
        changeState.wrap(command.buffer(), command.bodyOffset(), ChangeInstrumentStateDecoder.BLOCK_LENGTH, 1);
        return isState(changeState.stateRaw());
    }

    private boolean isValidRules(final IncomingCommand command) {
        changeRules.wrap(
            command.buffer(), command.bodyOffset(), ChangeInstrumentRulesDecoder.BLOCK_LENGTH, command.version());
        return isAllocation(changeRules.allocationRaw());
    }

    private boolean isValidSchedule(final IncomingCommand command) {
        scheduleState.wrap(
            command.buffer(), command.bodyOffset(), ScheduleInstrumentStateDecoder.BLOCK_LENGTH, command.version());
        return isState(scheduleState.stateRaw());
    }

    private boolean isValidClosing(final IncomingCommand command) {
        connectionClosed.wrap(command.buffer(), command.bodyOffset(), ConnectionClosedDecoder.BLOCK_LENGTH, 1);
        return connectionClosed.reasonRaw() <= CloseReason.TIMEOUT.value();
    }

    /** Whether it is BUY or SELL; the null value is neither. */
    public static boolean isSide(final int raw) {
        // A range check: a branch on the side itself would be mispredicted for half of all orders.
        return raw >= BUY && raw <= SELL;
    }

    /** Whether it is a state from PRE_OPEN to CLOSED. */
    public static boolean isState(final int raw) {
        return raw >= InstrumentState.PRE_OPEN.value() && raw <= InstrumentState.CLOSED.value();
    }

    /** Whether the value is a mode from NONE to DECREMENT, which excludes the null value. */
    public static boolean isSelfTrade(final int raw) {
        return raw >= SelfTradePrevention.NONE.value() && raw <= SelfTradePrevention.DECREMENT.value();
    }

    static boolean isDisconnectPolicy(final int raw) {
        return raw >= DisconnectPolicy.KEEP.value() && raw <= DisconnectPolicy.CANCEL_AFTER_GRACE.value();
    }

    /** Whether it is one from FIFO to TOP_PRO_RATA. */
    public static boolean isAllocation(final int raw) {
        return raw >= Allocation.FIFO.value() && raw <= Allocation.TOP_PRO_RATA.value();
    }

    private boolean areInstructions(final int raw) {
        final int older = inForce.test(Feature.EXTENSIONS) ? raw & ~SpecialTerms.TRIGGERS : raw;
        return (older & ~(inForce.test(Feature.VENUE_RULES) ? VENUE_INSTRUCTIONS : SPECIAL_INSTRUCTIONS)) == 0;
    }

    private boolean isPeg(final int raw) {
        return raw == PegPrice.MARKET.value() || raw == PegPrice.PRIMARY.value()
            || raw == PegPrice.MID.value() && inForce.test(Feature.VENUE_RULES);
    }

    private static boolean isUpTo(final int last, final int raw) {
        return raw >= 1 && raw <= last;
    }

    private static boolean isOneOf(final int set, final int raw) {
        return raw < Integer.SIZE && (set >>> raw & 1) != 0;
    }

    private static int bits(final OrderType... types) {
        int bits = 0;
        for (final OrderType type : types) {
            bits |= type == OrderType.NULL_VAL ? 0 : 1 << type.value();
        }
        return bits;
    }

    private static int bits(final TimeInForce... times) {
        int bits = 0;
        for (final TimeInForce time : times) {
            bits |= time == TimeInForce.NULL_VAL ? 0 : 1 << time.value();
        }
        return bits;
    }
}
