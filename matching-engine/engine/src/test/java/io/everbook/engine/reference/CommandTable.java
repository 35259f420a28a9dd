package io.everbook.engine.reference;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import static io.everbook.engine.reference.ReferenceSession.CUSTODY;
import static io.everbook.engine.reference.ReferenceSession.ENROL;
import static io.everbook.engine.reference.ReferenceSession.MARKET_OPS;
import static io.everbook.engine.reference.ReferenceSession.RISK;
import static io.everbook.engine.reference.ReferenceSession.SYSTEM;
import static io.everbook.engine.reference.ReferenceSession.TRADER;
import static io.everbook.engine.reference.ReferenceSession.WITHDRAW;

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
    PROTECT_MARKET_MAKER(CommandBytes.PROTECT_MARKET_MAKER, "ProtectMarketMaker", 72,
        TRADER | RISK | MARKET_OPS | SYSTEM),
    SET_CANCEL_COUNTDOWN(CommandBytes.SET_CANCEL_COUNTDOWN, "SetCancelCountdown", 56, TRADER),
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
    GENERATION_STARTED(CommandBytes.GENERATION_STARTED, "GenerationStarted", 352, 0),
    SITE_DECREE(CommandBytes.SITE_DECREE, "SiteDecree", 368, 0),
    RAISE_LIMITS(CommandBytes.RAISE_LIMITS, "RaiseLimits", 72, SYSTEM),
    DEFINE_ASSET(CommandBytes.DEFINE_ASSET, "DefineAsset", 56, MARKET_OPS | SYSTEM),
    SET_ORDER_LIMITS(CommandBytes.SET_ORDER_LIMITS, "SetOrderLimits", 56, MARKET_OPS),
    CHANGE_SETTING(CommandBytes.CHANGE_SETTING, "ChangeSetting", 64, MARKET_OPS),
    SET_BUST_WINDOW(CommandBytes.SET_BUST_WINDOW, "SetBustWindow", 56, SYSTEM),
    CLOSE_ACCOUNT(CommandBytes.CLOSE_ACCOUNT, "CloseAccount", 56, SYSTEM),
    GATEWAY_REMARK(CommandBytes.GATEWAY_REMARK, "GatewayRemark", 80, 0),
    SET_SAFETY(CommandBytes.SET_SAFETY, "SetSafety", 64, SYSTEM),
    MARK_SAFE(CommandBytes.MARK_SAFE, "MarkSafe", 64, 0),
    DISK_REPORT(CommandBytes.DISK_REPORT, "DiskReport", 64, 0),
    RECOVER_KEY(CommandBytes.RECOVER_KEY, "RecoverKey", 472, 0),
    AWAIT_SAFE(CommandBytes.AWAIT_SAFE, "AwaitSafe", 48,
        TRADER | RISK | MARKET_OPS | SYSTEM | CUSTODY | WITHDRAW | ENROL | ReferenceSession.PRICES),
    DEFINE_CHANNEL(CommandBytes.DEFINE_CHANNEL, "DefineChannel", 64, SYSTEM),
    QUERY_CHANNEL(CommandBytes.QUERY_CHANNEL, "QueryChannel", 64, CUSTODY | SYSTEM),
    RESUME_CHANNEL(CommandBytes.RESUME_CHANNEL, "ResumeChannel", 64, CUSTODY),
    DEPOSIT(CommandBytes.DEPOSIT, "Deposit", 112, CUSTODY),
    REVERSE_DEPOSIT(CommandBytes.REVERSE_DEPOSIT, "ReverseDeposit", 120, CUSTODY),
    REQUEST_WITHDRAWAL(CommandBytes.REQUEST_WITHDRAWAL, "RequestWithdrawal", 136, WITHDRAW | SYSTEM),
    CANCEL_WITHDRAWAL(CommandBytes.CANCEL_WITHDRAWAL, "CancelWithdrawal", 72, WITHDRAW | CUSTODY | SYSTEM),
    COMMIT_WITHDRAWAL(CommandBytes.COMMIT_WITHDRAWAL, "CommitWithdrawal", 128, CUSTODY),
    CLAIM_WITHDRAWAL(CommandBytes.CLAIM_WITHDRAWAL, "ClaimWithdrawal", 136, CUSTODY),
    SETTLE_WITHDRAWAL(CommandBytes.SETTLE_WITHDRAWAL, "SettleWithdrawal", 104, CUSTODY),
    SET_WITHDRAWAL_LIMIT(CommandBytes.SET_WITHDRAWAL_LIMIT, "SetWithdrawalLimit", 64, SYSTEM),
    TRANSFER(CommandBytes.TRANSFER, "Transfer", 88, WITHDRAW | SYSTEM),
    SET_NAME(CommandBytes.SET_NAME, "SetName", 96, MARKET_OPS | SYSTEM),
    DEFINE_CALENDAR(CommandBytes.DEFINE_CALENDAR, "DefineCalendar", 496, MARKET_OPS),
    SET_HOLIDAYS(CommandBytes.SET_HOLIDAYS, "SetHolidays", 504, MARKET_OPS),
    ASSIGN_CALENDAR(CommandBytes.ASSIGN_CALENDAR, "AssignCalendar", 56, MARKET_OPS),
    EXTENSION(CommandBytes.EXTENSION, "ExtensionCommand", 312, TRADER | RISK | WITHDRAW | ReferenceSession.PRICES),
    EXTENSION_ADMIN(CommandBytes.EXTENSION_ADMIN, "ExtensionAdminCommand", 504, MARKET_OPS | SYSTEM);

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
        return List.of(CONNECTION_OPENED, CONNECTION_CLOSED, TERM_STARTED, TIME_ADVANCED, GENERATION_STARTED)
            .contains(this);
    }

    boolean isFromSite() {
        return this == SITE_REPORT || this == LEADER_MOVE || this == SITE_DECREE || this == MARK_SAFE
            || this == DISK_REPORT || this == RECOVER_KEY;
    }

    boolean isOutsideTheCount() {
        return isFromLog() || isFromSite() || this == LOGON || this == TEST_REQUEST;
    }

    int lengthIn(final int version) {
        return this == MASS_CANCEL && version == 1 ? 56 : length;
    }
}
