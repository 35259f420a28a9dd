package io.everbook.engine.reference;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import static io.everbook.engine.reference.ReferenceSession.MARKET_OPS;
import static io.everbook.engine.reference.ReferenceSession.RISK;
import static io.everbook.engine.reference.ReferenceSession.SYSTEM;
import static io.everbook.engine.reference.ReferenceSession.TRADER;

/**
 * The commands, taken from the schema by hand: template, name, length with the message header, who may send it.
 */
enum CommandTable {
    LOGON(CommandBytes.LOGON, "Logon", 48, 0),
    TEST_REQUEST(CommandBytes.TEST_REQUEST, "TestRequest", 48, 0),
    NEW_ORDER(CommandBytes.NEW_ORDER, "NewOrder", 88, TRADER),
    CANCEL_ORDER(CommandBytes.CANCEL_ORDER, "CancelOrder", 72, TRADER),
    AMEND_ORDER(CommandBytes.AMEND_ORDER, "AmendOrder", 104, TRADER),
    MASS_CANCEL(CommandBytes.MASS_CANCEL, "MassCancel", 64, TRADER | RISK | MARKET_OPS | SYSTEM),
    NEW_SPECIAL_ORDER(CommandBytes.NEW_SPECIAL_ORDER, "NewSpecialOrder", 152, TRADER),
    NEW_ORDER_LIST(CommandBytes.NEW_ORDER_LIST, "NewOrderList", 200, TRADER),
    AMEND_SPECIAL_ORDER(CommandBytes.AMEND_SPECIAL_ORDER, "AmendSpecialOrder", 136, TRADER),
    MASS_QUOTE(CommandBytes.MASS_QUOTE, "MassQuote", 384, TRADER),
    SET_DEAD_MANS_SWITCH(CommandBytes.SET_DEAD_MANS_SWITCH, "SetDeadMansSwitch", 56, TRADER),
    SET_PROTECTION(CommandBytes.SET_PROTECTION, "SetMarketMakerProtection", 64, TRADER),
    DEFINE_PARTICIPANT(CommandBytes.DEFINE_PARTICIPANT, "DefineParticipant", 56, SYSTEM),
    DEFINE_SESSION(CommandBytes.DEFINE_SESSION, "DefineSession", 64, SYSTEM),
    DEFINE_INSTRUMENT(CommandBytes.DEFINE_INSTRUMENT, "DefineInstrument", 104, MARKET_OPS),
    CHANGE_INSTRUMENT_STATE(CommandBytes.CHANGE_INSTRUMENT_STATE, "ChangeInstrumentState", 56, MARKET_OPS),
    CHANGE_LOGIC_VERSION(CommandBytes.CHANGE_LOGIC_VERSION, "ChangeLogicVersion", 56, MARKET_OPS | SYSTEM),
    CHANGE_INSTRUMENT(CommandBytes.CHANGE_INSTRUMENT, "ChangeInstrument", 96, MARKET_OPS),
    CHANGE_INSTRUMENT_RULES(CommandBytes.CHANGE_INSTRUMENT_RULES, "ChangeInstrumentRules", 136, MARKET_OPS),
    REMOVE_INSTRUMENT(CommandBytes.REMOVE_INSTRUMENT, "RemoveInstrument", 48, MARKET_OPS),
    SCHEDULE_INSTRUMENT_STATE(CommandBytes.SCHEDULE_INSTRUMENT_STATE, "ScheduleInstrumentState", 64, MARKET_OPS),
    CONNECTION_OPENED(CommandBytes.CONNECTION_OPENED, "ConnectionOpened", 64, 0),
    CONNECTION_CLOSED(CommandBytes.CONNECTION_CLOSED, "ConnectionClosed", 64, 0),
    TERM_STARTED(CommandBytes.TERM_STARTED, "TermStarted", 64, 0),
    SITE_REPORT(CommandBytes.SITE_REPORT, "SiteReport", 96, 0),
    LEADER_MOVE(CommandBytes.LEADER_MOVE, "LeaderMove", 64, 0),
    TIME_ADVANCED(CommandBytes.TIME_ADVANCED, "TimeAdvanced", 48, 0),
    DEFINE_ACCOUNT(CommandBytes.DEFINE_ACCOUNT, "DefineAccount", 64, RISK | SYSTEM),
    CHANGE_ACCOUNT(CommandBytes.CHANGE_ACCOUNT, "ChangeAccount", 56, RISK | SYSTEM),
    CHANGE_SESSION(CommandBytes.CHANGE_SESSION, "ChangeSession", 80, RISK | SYSTEM),
    ADJUST_BALANCE(CommandBytes.ADJUST_BALANCE, "AdjustBalance", 64, RISK | SYSTEM),
    SET_FEES(CommandBytes.SET_FEES, "SetFees", 64, MARKET_OPS | RISK),
    BUST_TRADE(CommandBytes.BUST_TRADE, "BustTrade", 64, MARKET_OPS),
    CANCEL_REPLACE(CommandBytes.CANCEL_REPLACE, "CancelReplace", 184, TRADER),
    SET_CLIENT_ID_WINDOW(CommandBytes.SET_CLIENT_ID_WINDOW, "SetClientIdWindow", 56, TRADER),
    CHANGE_INSTRUMENT_TERMS(CommandBytes.CHANGE_INSTRUMENT_TERMS, "ChangeInstrumentTerms", 408, MARKET_OPS),
    RAISE_LIMITS(CommandBytes.RAISE_LIMITS, "RaiseLimits", 72, SYSTEM),
    DEFINE_ASSET(CommandBytes.DEFINE_ASSET, "DefineAsset", 56, MARKET_OPS | SYSTEM),
    SET_ORDER_LIMITS(CommandBytes.SET_ORDER_LIMITS, "SetOrderLimits", 56, MARKET_OPS),
    SET_BUST_WINDOW(CommandBytes.SET_BUST_WINDOW, "SetBustWindow", 56, SYSTEM),
    CLOSE_ACCOUNT(CommandBytes.CLOSE_ACCOUNT, "CloseAccount", 56, SYSTEM),
    GATEWAY_REMARK(CommandBytes.GATEWAY_REMARK, "GatewayRemark", 80, 0);

    private static final Map<Integer, CommandTable> ROWS =
        Arrays.stream(values()).collect(Collectors.toMap(row -> row.template, row -> row));

    final int template;
    final String text;
    final int length;
    final int roles;

    CommandTable(final int template, final String text, final int length, final int roles) {
        this.template = template;
        this.text = text;
        this.length = length;
        this.roles = roles;
    }

    /** The row of a template; null: there is none. */
    static CommandTable of(final int template) {
        return ROWS.get(template);
    }

    boolean isFromLog() {
        return List.of(CONNECTION_OPENED, CONNECTION_CLOSED, TERM_STARTED, TIME_ADVANCED).contains(this);
    }

    boolean isFromSite() {
        return this == SITE_REPORT || this == LEADER_MOVE;
    }

    boolean isOutsideTheCount() {
        return isFromLog() || isFromSite() || this == LOGON || this == TEST_REQUEST;
    }

    int lengthIn(final int version) {
        return this == MASS_CANCEL && version == 1 ? 56 : length;
    }
}
