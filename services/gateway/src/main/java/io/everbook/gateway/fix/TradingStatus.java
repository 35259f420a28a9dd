package io.everbook.gateway.fix;

import io.everbook.gateway.fix.FixRequestMetrics.Rejection;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Memo;
import io.everbook.gateway.state.Symbol;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.StateReason;
import quickfix.FieldNotFound;
import quickfix.Message;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Serves one connection's SecurityStatusRequests and TradingSessionStatusRequests. The engine has a state for each
 * instrument only, so the one trading session has the status of its most active instrument. It is used by the gateway's
 * thread.
 */
final class TradingStatus {
    private static final int SECURITY_STATUS_REQ_ID = 324;
    private static final int UNSOLICITED_INDICATOR = 325;
    private static final int TRAD_SES_REQ_ID = 335;
    private static final int TRADING_SESSION_ID = 336;
    private static final int TRAD_SES_STATUS = 340;
    private static final int BUSINESS_REJECT_REF_ID = 379;
    private static final int TRAD_SES_STATUS_REJ_REASON = 567;

    private static final int SESSION_HALTED = 1;
    private static final int SESSION_OPEN = 2;
    private static final int SESSION_CLOSED = 3;
    private static final int SESSION_PRE_OPEN = 4;
    private static final int SESSION_PRE_CLOSE = 5;
    private static final int SESSION_REQUEST_REJECTED = 6;

    private static final int SECURITY_HALTED = 2;
    private static final int SECURITY_TRADING = 17;
    private static final int SECURITY_CLOSED = 18;
    private static final int SECURITY_UNKNOWN = 20;
    private static final int SECURITY_PRE_OPEN = 21;

    private static final String SESSION_ID = "1";
    private static final int SUBSCRIPTIONS_MAX = 16;
    private static final List<Integer> MOST_ACTIVE_FIRST = List.of(SESSION_OPEN, SESSION_PRE_CLOSE,
        SESSION_PRE_OPEN, SESSION_HALTED, SESSION_CLOSED);

    private final Map<String, Integer> instrumentById = new HashMap<>();
    private final Map<Integer, List<String>> idsByInstrument = new HashMap<>();
    private final Map<String, Integer> reportedSessionStatus = new LinkedHashMap<>();
    private final ExchangeView exchange;
    private final BiConsumer<Character, Body> output;
    private long checkedSequence;

    /** The output receives each message's type and body. */
    TradingStatus(final ExchangeView exchange, final BiConsumer<Character, Body> output) {
        this.exchange = exchange;
        this.output = output;
    }

    /** For a session whose messages are made from the journal: each status travels in the memo of a Remark. */
    static TradingStatus journaled(final ExchangeView exchange, final FixConnection connection) {
        return new TradingStatus(exchange, (type, body) -> connection.originate(type,
            Stream.of(body.toString().split(String.valueOf(Body.END))).map(field -> field.split("=", 2))
                .collect(Collectors.toMap(field -> Integer.valueOf(field[0]), field -> field[1]))));
    }

    /** Whether a Remark's memo holds such a status. */
    static boolean isIn(final Memo memo) {
        final String type = memo.get(Memo.MSG_TYPE);
        return "f".equals(type) && memo.get(SECURITY_STATUS_REQ_ID) != null
            || "h".equals(type) && memo.get(TRAD_SES_REQ_ID) != null;
    }

    /** Responds, and returns the reason for a rejection, or null. */
    Rejection onSecurityRequest(final Message request) throws FieldNotFound {
        final String id = Memo.printable(request.getString(SECURITY_STATUS_REQ_ID));
        final char kind = request.getChar(Tags.SUBSCRIPTION_REQUEST_TYPE);
        final String name = request.getString(Tags.SYMBOL);
        final Symbol symbol = exchange.symbols().find(name);
        if (kind == '2') {
            return unsubscribe(id);
        } else if (instrumentById.containsKey(id)) {
            rejectSecurityRequest(id, 0, "SecurityStatusReqID (324) is in use");
            return Rejection.DUPLICATE_REQUEST_ID;
        } else if (symbol == null) {
            output.accept('f', new Body().add(SECURITY_STATUS_REQ_ID, id).add(Tags.SYMBOL, Memo.printable(name))
                .add(Tags.SECURITY_TRADING_STATUS, SECURITY_UNKNOWN)
                .add(Tags.TEXT, "unknown Symbol (55)"));
            return Rejection.UNKNOWN_SYMBOL;
        } else if (kind == '1' && ids(symbol).size() == SUBSCRIPTIONS_MAX) {
            rejectSecurityRequest(id, 0, "at most " + SUBSCRIPTIONS_MAX + " subscriptions to one symbol are allowed");
            return Rejection.TOO_MANY_SUBSCRIPTIONS;
        } else if (kind == '1') {
            instrumentById.put(id, symbol.id());
            idsByInstrument.computeIfAbsent(symbol.id(), first -> new ArrayList<>()).add(id);
        }
        output.accept('f', current(id, symbol).add(UNSOLICITED_INDICATOR, 'N'));
        return null;
    }

    private List<String> ids(final Symbol symbol) {
        return idsByInstrument.getOrDefault(symbol.id(), List.of());
    }

    private Rejection unsubscribe(final String id) {
        if (instrumentById.containsKey(id)) {
            idsByInstrument.get(instrumentById.remove(id)).remove(id);
            return null;
        }
        rejectSecurityRequest(id, 1, "unknown SecurityStatusReqID (324)");
        return Rejection.UNKNOWN_REQUEST_ID;
    }

    private void rejectSecurityRequest(final String id, final int reason, final String text) {
        output.accept('j', new Body().add(Tags.REF_MSG_TYPE, 'e').add(BUSINESS_REJECT_REF_ID, id)
            .add(Tags.BUSINESS_REJECT_REASON, reason).add(Tags.TEXT, text));
    }

    void onState(final Symbol symbol, final InstrumentState state, final StateReason reason) {
        for (final String id : ids(symbol)) {
            output.accept('f', securityStatus(id, symbol, state, reason).add(UNSOLICITED_INDICATOR, 'Y'));
        }
    }

    /** Returns a SecurityStatus with the present state. The request id may be null. */
    Body current(final String id, final Symbol symbol) {
        return securityStatus(id, symbol, stateOf(symbol), StateReason.NOT_TOLD);
    }

    static Body securityStatus(
        final String id, final Symbol symbol, final InstrumentState state, final StateReason reason) {
        final int status = switch (sessionStatus(state)) {
            case SESSION_OPEN -> SECURITY_TRADING;
            case SESSION_HALTED -> SECURITY_HALTED;
            case SESSION_CLOSED -> SECURITY_CLOSED;
            default -> SECURITY_PRE_OPEN;
        };
        return new Body().add(SECURITY_STATUS_REQ_ID, id).add(Tags.SYMBOL, symbol.name())
            .add(Tags.SECURITY_TRADING_STATUS, status)
            .add(Tags.TEXT, reason == StateReason.NOT_TOLD ? state.name() : state + " " + reason);
    }

    /** Responds, and returns the reason for a rejection, or null. */
    Rejection onSessionRequest(final Message request) throws FieldNotFound {
        final String id = Memo.printable(request.getString(TRAD_SES_REQ_ID));
        final String session = Memo.printable(request.getOptionalString(TRADING_SESSION_ID).orElse(SESSION_ID));
        final char kind = request.getChar(Tags.SUBSCRIPTION_REQUEST_TYPE);
        final Body rejection = sessionMessage(id, session, SESSION_REQUEST_REJECTED);
        if (!session.equals(SESSION_ID)) {
            output.accept('h', rejection.add(TRAD_SES_STATUS_REJ_REASON, 1)
                .add(Tags.TEXT, "TradingSessionID (336) must be " + SESSION_ID));
            return Rejection.UNSUPPORTED;
        } else if (kind == '2') {
            if (reportedSessionStatus.remove(id) == null) {
                output.accept('h', rejection.add(Tags.TEXT, "unknown TradSesReqID (335)"));
                return Rejection.UNKNOWN_REQUEST_ID;
            }
        } else if (reportedSessionStatus.containsKey(id)) {
            output.accept('h', rejection.add(Tags.TEXT, "TradSesReqID (335) is in use"));
            return Rejection.DUPLICATE_REQUEST_ID;
        } else if (kind == '1' && reportedSessionStatus.size() == SUBSCRIPTIONS_MAX) {
            output.accept('h', rejection.add(Tags.TEXT, "at most " + SUBSCRIPTIONS_MAX + " subscriptions are allowed"));
            return Rejection.TOO_MANY_SUBSCRIPTIONS;
        } else {
            final int status = sessionStatus();
            if (kind == '1') {
                reportedSessionStatus.put(id, status);
            }
            output.accept('h', sessionMessage(id, session, status).add(UNSOLICITED_INDICATOR, 'N'));
        }
        return null;
    }

    /** Reports a change of the trading session's status. Listing or removing an instrument can change it too. */
    void tick() {
        if (reportedSessionStatus.isEmpty() || checkedSequence == exchange.sequence()) {
            return;
        }
        checkedSequence = exchange.sequence();
        final int status = sessionStatus();
        for (final Map.Entry<String, Integer> reported : reportedSessionStatus.entrySet()) {
            if (reported.setValue(status) != status) {
                output.accept('h',
                    sessionMessage(reported.getKey(), SESSION_ID, status).add(UNSOLICITED_INDICATOR, 'Y'));
            }
        }
    }

    private static Body sessionMessage(final String id, final String session, final int status) {
        return new Body().add(TRAD_SES_REQ_ID, id).add(TRADING_SESSION_ID, session)
            .add(TRAD_SES_STATUS, status);
    }

    private int sessionStatus() {
        return exchange.symbols().all().stream().map(symbol -> sessionStatus(stateOf(symbol)))
            .min(Comparator.comparingInt(MOST_ACTIVE_FIRST::indexOf)).orElse(SESSION_CLOSED);
    }

    private InstrumentState stateOf(final Symbol symbol) {
        return exchange.view().instrument(symbol.id()).state();
    }

    private static int sessionStatus(final InstrumentState state) {
        return switch (state) {
            case CONTINUOUS, POST_ONLY, LIMIT_ONLY -> SESSION_OPEN;
            case HALTED, CANCEL_ONLY -> SESSION_HALTED;
            case CLOSED -> SESSION_CLOSED;
            case CLOSING_AUCTION -> SESSION_PRE_CLOSE;
            default -> SESSION_PRE_OPEN;
        };
    }
}
