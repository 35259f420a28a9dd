package io.everbook.engine.reference;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Counts the states, results and reject reasons of deposits, withdrawals and transfers, and lists those that a run
 * should meet.
 */
final class CustodyCoverage {
    private static final Map<String, String> EXPECTED = Map.ofEntries(
        Map.entry("withdrawal", "HELD,COMMITTED,RELEASED,CLAIMED,PAID,FAILED,CANCELLED,EXPIRED"),
        Map.entry("refund", "COMMITTED,RELEASED,CLAIMED,PAID,FAILED,CANCELLED"),
        Map.entry("channel", "NEW,OPEN,CLOSED,SUSPENDED"),
        Map.entry("balance", "DEPOSIT,REVERSAL,HOLD,RETURN,WITHDRAWAL,WITHDRAWAL_FEE,TRANSFER,CORRECTION"),
        Map.entry("done", "SetSafety,AwaitSafe,SetWithdrawalLimit"),
        Map.entry("check", "M1,M4,M5"),
        Map.entry("money DefineChannel", "INVALID_FIELD,UNKNOWN_SESSION,INVALID_COMBINATION"),
        Map.entry("money ResumeChannel", "ENTRY_GAP,CHANNEL_CLOSED"),
        Map.entry("money Deposit", "BOOKED,SUSPENSE,REFUSED,ENTRY_GAP,ID_REUSED,INVALID_FIELD,NOT_AUTHORISED"),
        Map.entry("money ReverseDeposit", "BOOKED,SUSPENSE,REFUSED,INVALID_FIELD,AMOUNT_OVERFLOW"),
        Map.entry("money ClaimWithdrawal", "BOOKED,RESTATED,INVALID_FIELD,AMOUNT_OVERFLOW"),
        Map.entry("money SettleWithdrawal", "BOOKED,INVALID_FIELD,UNKNOWN_WITHDRAWAL,AMOUNT_OVERFLOW"),
        Map.entry("money RequestWithdrawal", "UNKNOWN_ACCOUNT,NOT_AUTHORISED,UNKNOWN_CHANNEL,INVALID_FIELD,ID_REUSED,"
            + "STALE,CHANNEL_CLOSED,ACCOUNT_DISABLED,ACCOUNT_OVERDRAWN,INSUFFICIENT_BALANCE"),
        Map.entry("money CancelWithdrawal", "NOT_AUTHORISED,UNKNOWN_WITHDRAWAL,NOT_HELD"),
        Map.entry("money CommitWithdrawal",
            "UNKNOWN_WITHDRAWAL,NOT_HELD,CHANNEL_CLOSED,ACCOUNT_DISABLED,ACCOUNT_OVERDRAWN,WITHDRAWAL_LIMIT"),
        Map.entry("money Transfer", "UNKNOWN_ACCOUNT,NOT_AUTHORISED,INVALID_FIELD,ID_REUSED,ACCOUNT_DISABLED,"
            + "INSUFFICIENT_BALANCE"),
        Map.entry("rule", "SAF-2 generation,SAF-2 sequence,SAF-2 standby,SAF-6,CHN-2 repeat,CHN-3 another channel,"
            + "DEP-2 too large,DEP-3 orders,DEP-3 debt,WDR-1 repeat,WDR-7 earlier hours,WDR-7 next day,RES-1 planned,"
            + "DEP-3 claimed refund,RES-2 held,RES-2 unknown,TRF-1 repeat"));

    private CustodyCoverage() {
    }

    static List<String> expected() {
        return EXPECTED.entrySet().stream()
            .flatMap(kind -> Stream.of(kind.getValue().split(",")).map(name -> kind.getKey() + " " + name))
            .sorted().toList();
    }

    static void count(final Tally tally, final int template, final Event event) {
        switch (event.name()) {
            case "WithdrawalUpdated" ->
                tally.count(event.flag("refund") ? "refund" : "withdrawal", event.text("state"));
            case "ChannelStatus" -> tally.count("channel", event.text("state"));
            case "BalanceChanged" -> tally.count("balance", event.text("change"));
            case "EntryApplied" -> tally.count("money", CommandBytes.nameOf(template) + " " + event.text("result"));
            case "CommandRejected" -> {
                if (template >= CommandBytes.SET_SAFETY && template <= CommandBytes.TRANSFER) {
                    tally.count("money", CommandBytes.nameOf(template) + " " + event.text("reason"));
                }
            }
            default -> {
            }
        }
    }
}
