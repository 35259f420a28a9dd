package io.everbook.engine.reference;

import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rules that belong together. An engine under test knows some of them; what it doesn't know is neither sent to it nor
 * expected of it.
 */
enum Family {
    /** Calls, closes, schedules and the moves between states; without it an instrument trades or it doesn't. */
    PHASES("ScheduleInstrumentState TimeAdvanced", "InstrumentStateScheduled Uncrossed IndicativePrice",
        "ILLEGAL_TRANSITION"),
    /** Orders with stop price, reserve, expiry, peg or protection. */
    SPECIAL_ORDERS("NewSpecialOrder AmendSpecialOrder",
        "OrderInstructions OrderTriggered OrderDisplayed MatchPrevented", "WOULD_TRIGGER NO_REFERENCE"),
    /** OCO, OTO, OTOCO. */
    LISTS("NewOrderList", "", ""),
    /** Filters and rules changed, instruments removed. */
    INSTRUMENTS("ChangeInstrument ChangeInstrumentRules RemoveInstrument", "InstrumentRulesChanged InstrumentRemoved",
        "NOTIONAL_BELOW_MINIMUM PRICE_OUTSIDE_BAND TOO_MANY_OPEN_ORDERS"),
    /** Accounts, policies of sessions, switches, throttles. */
    ACCOUNTS("DefineAccount ChangeAccount ChangeSession SetDeadMansSwitch",
        "AccountDefined AccountChanged SessionChanged DeadMansSwitchSet", "UNKNOWN_ACCOUNT ACCOUNT_DISABLED THROTTLED"),
    /** Mass quotes and their protection. */
    QUOTES("MassQuote SetMarketMakerProtection ProtectMarketMaker SetCancelCountdown",
        "MassQuoteAccepted MarketMakerProtectionSet MarketMakerProtectionTriggered", "MARKET_MAKER_PROTECTION"),
    /** Balances, fees, busts. */
    BALANCES("AdjustBalance SetFees BustTrade", "BalanceAdjusted FeesSet TradeBusted FillSettled",
        "UNKNOWN_TRADE INSUFFICIENT_BALANCE RISK_REFUSED"),
    /** What comes with logic version 4: terms, windows of ids, replacements, pegs that follow, orders that reduce. */
    VENUES("CancelReplace SetClientIdWindow ChangeInstrumentTerms",
        "CommandAccepted InstrumentTermsChanged OrderRepeated CancelFailed",
        "WOULD_NOT_REDUCE ASSET_UNITS_DIFFER SCALE_IN_USE"),
    /** What comes with logic version 6: limits that grow. */
    LIMITS("RaiseLimits", "", ""),
    /** What comes with logic version 7: assets, checked amounts, order limits, the bust window, closed accounts. */
    AMOUNTS("DefineAsset SetOrderLimits SetBustWindow CloseAccount GatewayRemark ChangeSetting", "SettlementFailed",
        "AMOUNT_OVERFLOW OPEN_POSITIONS ACCOUNT_IN_USE ACCOUNT_NOT_EMPTY ACCOUNT_CLOSED "
        + "TOO_MANY_ICEBERG_PARTS TOO_MANY_PARKED_ORDERS"),
    /** Deposits, withdrawals, transfers, the safe mark, and the promotions that affect them. */
    CUSTODY("SetSafety MarkSafe AwaitSafe DefineChannel QueryChannel ResumeChannel Deposit ReverseDeposit "
        + "RequestWithdrawal CancelWithdrawal CommitWithdrawal ClaimWithdrawal SettleWithdrawal SetWithdrawalLimit "
        + "Transfer GenerationStarted SiteDecree",
        "BalanceChanged WithdrawalUpdated EntryApplied ChannelStatus SafeReached TransferBooked SessionRestated",
        "UNKNOWN_CHANNEL CHANNEL_CLOSED ENTRY_GAP ID_REUSED UNKNOWN_WITHDRAWAL NOT_HELD ACCOUNT_OVERDRAWN "
        + "WITHDRAWAL_LIMIT"),
    /** Names and trading calendars. */
    DIRECTORY("SetName DefineCalendar SetHolidays AssignCalendar", "NameChanged", "NAME_TAKEN UNKNOWN_CALENDAR"),

    /** Work that spans several records. The reference does all work at once. */
    WORK("", "MatchingPaused MatchingResumed", "BUSY WORK_LIMIT"),
    /** What policies and extensions of an integrator bring about, of which the reference has none. */
    POLICIES("ExtensionCommand ExtensionAdminCommand", "PolicyFailed ExtensionEvent",
        "POSITION_LIMIT UNKNOWN_EXTENSION EXTENSION_FAILED WITHDRAWALS_SUSPENDED LIQUIDATION EXTENSION"),
    /** Who comes in at the doors of sites, which the reference doesn't stand behind. */
    KEYS("RecoverKey", "", "AWAITS_APPROVAL UNKNOWN_KEY WOULD_LOCK_OUT"),
    /** Members that are short of disk space. It has its own run, because it rejects many orders. */
    DISKS("DiskReport", "", "NO_SPACE"),
    /** What follows the promotion of a standby, which the scenarios with sites judge. */
    OUTAGES("", "", "LOST");

    static final Set<Family> ALL = EnumSet.complementOf(EnumSet.of(WORK, POLICIES, KEYS, DISKS, OUTAGES));
    /** What is sent to the engine: everything, or {@code -Deverbook.families=PHASES,LISTS} to look at some alone. */
    static final Set<Family> OF_ENGINE = chosen(System.getProperty("everbook.families"));

    private final Set<String> words;

    Family(final String commands, final String events, final String reasons) {
        this.words = Set.of(String.join(" ", commands, events, reasons).trim().split(" +"));
    }

    private static Set<Family> chosen(final String names) {
        return names == null ? ALL : Stream.of(names.split(",")).filter(name -> !name.isEmpty()).map(Family::valueOf)
            .collect(Collectors.toCollection(() -> EnumSet.noneOf(Family.class)));
    }

    /** Whether these families bring a command, event or reason, or none of all families does. */
    static boolean known(final Set<Family> families, final String word) {
        return Stream.of(values()).allMatch(family -> families.contains(family) || !family.words.contains(word));
    }
}
