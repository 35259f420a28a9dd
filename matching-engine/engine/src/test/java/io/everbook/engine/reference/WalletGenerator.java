package io.everbook.engine.reference;

import io.everbook.protocol.WithdrawalState;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import static io.everbook.engine.reference.ChannelGenerator.BACK_OFFICE;
import static io.everbook.engine.reference.ChannelGenerator.BANK;
import static io.everbook.engine.reference.ChannelGenerator.CASH;
import static io.everbook.engine.reference.ChannelGenerator.HUGE;
import static io.everbook.engine.reference.ChannelGenerator.TREASURER;
import static io.everbook.engine.reference.ChannelGenerator.WALLET;
import static io.everbook.engine.reference.ChannelGenerator.of;

/**
 * Random deposits, withdrawals and transfers. Most take an open withdrawal one step further. The others come out of
 * turn, as after a forced promotion, or are repeated, or have one field changed.
 */
final class WalletGenerator {
    private static final int UNKNOWN = 99;
    private static final int RECENT = 12;

    private final Chance chance;
    private final ReferenceState state;
    private final ReferenceMoney money;
    private final ChannelGenerator channels;
    private final List<CommandBytes> sent = new ArrayList<>();
    /** The remaining commands of a case that chance alone would rarely produce. */
    private final Deque<CommandBytes> planned = new ArrayDeque<>();

    WalletGenerator(final Chance chance, final ReferenceEngine reference) {
        this.chance = chance;
        this.state = reference.state;
        this.money = reference.money;
        this.channels = new ChannelGenerator(chance, state);
    }

    CommandBytes command() {
        if (!planned.isEmpty()) {
            return planned.poll();
        }
        if (chance.percent(20)) {
            return channels.command();
        }
        final boolean repeats = !sent.isEmpty() && chance.percent(14);
        if (!repeats) {
            sent.add(fresh());
        }
        final CommandBytes c = new CommandBytes((repeats ? recent(sent) : sent.get(sent.size() - 1)).array().clone());
        if (chance.percent(repeats ? 40 : 10)) {
            final int at = CommandBytes.BODY_AT + 8 * chance.below((c.length() - CommandBytes.BODY_AT) / 8);
            c.putI64(at, chance.percent(50) ? chance.oneOf(0, -1) : c.i64(at) + chance.oneOf(-1, 1));
        }
        return chance.percent(96) ? c : c.putI32(CommandBytes.SESSION_AT,
            chance.oneOf(WALLET, BANK, chance.oneOf(state.sessions.keySet())));
    }

    private <T> T recent(final List<T> all) {
        return chance.oneOf(all.subList(Math.max(0, all.size() - RECENT), all.size()));
    }

    private CommandBytes fresh() {
        final int dice = chance.below(100);
        if (dice < Math.min(55, 6 * state.withdrawals.size())) {
            return advance(chance.oneOf(state.withdrawals));
        }
        final WithdrawalTerms terms = terms();
        return switch (chance.below(16)) {
            case 0, 1, 2 -> deposit(terms);
            case 3 -> reversal(terms);
            case 4 -> claim(terms);
            case 5, 6 -> {
                if (chance.percent(25)) {
                    planned.add(transfer(terms));
                }
                yield transfer(terms);
            }
            case 7, 8, 9 -> repair(terms);
            default -> terms.write(of(CommandBytes.REQUEST_WITHDRAWAL, requester()), 48)
                .putI64(128, chance.percent(70) ? 0 : state.timeNs + chance.oneOf(0, 2_000, 20_000, 100_000));
        };
    }

    private int requester() {
        return chance.oneOf(1, BACK_OFFICE, BACK_OFFICE, TREASURER);
    }

    private WithdrawalTerms terms() {
        final int asset = chance.oneOf(1, 2, 2, CASH, CASH, CASH, HUGE, HUGE);
        final int account = asset == HUGE ? chance.oneOf(31, UNKNOWN, UNKNOWN)
            : chance.percent(92) ? chance.oneOf(11, 12, 21) : chance.oneOf(0, -1, UNKNOWN);
        final long fee = asset == HUGE && chance.percent(20) ? 1L << 61 : chance.oneOf(0, 0, 1, 7);
        return new WithdrawalTerms(new ClientId(chance.below(2), sent.size()), amount(account, asset, fee), fee,
            anyBytes(), anyBytes(), account, asset, chance.oneOf(state.channels.keySet()), 0);
    }

    private ClientId anyBytes() {
        return new ClientId(chance.any(), chance.any());
    }

    /** Round amounts meet the daily limits exactly, and others the available balance. */
    private long amount(final int account, final int asset, final long fee) {
        if (asset == HUGE) {
            return Long.MAX_VALUE / chance.oneOf(1, 2, 2, 4) + chance.oneOf(-7, 0, 1);
        }
        return chance.percent(85) ? 100L * chance.between(1, 4)
            : Math.max(1, money.available(account, asset) - fee + chance.oneOf(0, 1, 8));
    }

    private CommandBytes advance(final ReferenceWithdrawal w) {
        if (w.terms.refund() == 1 && chance.percent(20)) {
            return reversal(w.terms);
        }
        final int wallet = state.channels.get(w.terms.channel()).session.id;
        if (w.state == WithdrawalState.HELD && chance.percent(3)) {
            return overdraw(w.terms, wallet);
        }
        return switch (chance.percent(80) ? w.state : WithdrawalState.get((short) chance.between(1, 4))) {
            case HELD -> chance.percent(w.state == WithdrawalState.HELD ? 75 : 50)
                ? w.terms.write(of(CommandBytes.COMMIT_WITHDRAWAL, wallet), 48)
                : of(CommandBytes.CANCEL_WITHDRAWAL, chance.oneOf(wallet, TREASURER, requester()))
                    .put(48, w.terms.id()).putI32(64, w.terms.account());
            case COMMITTED -> chance.percent(20) ? claim(w.terms) : deposit(terms());
            case RELEASED -> claim(w.terms);
            default -> entry(CommandBytes.SETTLE_WITHDRAWAL, w.terms).putI64(56, chance.percent(96) ? w.claim : 1)
                .put(64, anyBytes()).put(80, anyBytes()).putI32(96, w.terms.channel())
                .putU8(100, chance.percent(97) ? chance.oneOf(0, 1, 1) : 2);
        };
    }

    /** Puts an account in debt, and tries to take money out of it before and after it is enabled again. */
    private CommandBytes overdraw(final WithdrawalTerms terms, final int wallet) {
        planned.add(transfer(terms).putI32(CommandBytes.SESSION_AT, BACK_OFFICE));
        planned.add(of(CommandBytes.CHANGE_ACCOUNT, 1).putI32(48, terms.account()).putU8(52, 1));
        planned.add(terms.write(of(CommandBytes.COMMIT_WITHDRAWAL, wallet), 48));
        return reversal(terms).putI64(64, money.available(terms.account(), CASH) + 1).putI32(108, terms.account())
            .putI32(112, CASH);
    }

    private CommandBytes entry(final int template, final WithdrawalTerms terms) {
        final ReferenceChannel channel = state.channels.get(terms.channel());
        return of(template, channel.session.id).putI64(48, channel.entries.size() + (chance.percent(97) ? 1 : 2));
    }

    private CommandBytes deposit(final WithdrawalTerms terms) {
        return entry(CommandBytes.DEPOSIT, terms).putI64(56, terms.amount()).put(64, anyBytes()).put(80, anyBytes())
            .putI32(96, terms.channel()).putI32(100, terms.account())
            .putI32(104, chance.percent(95) ? terms.asset() : UNKNOWN);
    }

    /** Reverses a refund's deposit, a recent deposit, or an amount that was never deposited. */
    private CommandBytes reversal(final WithdrawalTerms terms) {
        final CommandBytes c = entry(CommandBytes.REVERSE_DEPOSIT, terms).put(72, anyBytes()).put(88, anyBytes())
            .putI32(104, terms.channel());
        final List<CommandBytes> deposits = state.channels.get(terms.channel()).entries.stream()
            .map(ReferenceChannel.Entry::command).filter(each -> each.template() == CommandBytes.DEPOSIT).toList();
        if (terms.refund() == 1 || deposits.isEmpty() || chance.percent(60)) {
            return c.putI64(56, terms.refund() == 1 ? terms.id().low() : 1).putI64(64, terms.amount())
                .putI32(108, terms.account()).putI32(112, terms.asset());
        }
        final CommandBytes deposit = recent(deposits);
        return c.putI64(56, deposit.i64(48)).putI64(64, deposit.i64(56)).putI32(108, deposit.i32(100))
            .putI32(112, deposit.i32(104));
    }

    private CommandBytes claim(final WithdrawalTerms terms) {
        return terms.write(entry(CommandBytes.CLAIM_WITHDRAWAL, terms), 56);
    }

    private CommandBytes transfer(final WithdrawalTerms terms) {
        final int ofSameOwner = terms.account() == 11 ? 12 : 11;
        return of(CommandBytes.TRANSFER, chance.oneOf(1, requester())).put(48, terms.id()).putI64(64, terms.amount())
            .putI32(72, terms.account() == UNKNOWN ? chance.oneOf(0, -1, -2) : terms.account())
            .putI32(76, terms.asset() == HUGE || chance.percent(25) ? chance.oneOf(0, -1, -2, 31) : ofSameOwner)
            .putI32(80, terms.asset());
    }

    /** Pays an account's debts and enables it, or else nearly every request would soon be rejected. */
    private CommandBytes repair(final WithdrawalTerms terms) {
        final int id = chance.oneOf(11, 12, 21);
        final int asset = money.overdrawnAssets(id).findFirst().orElse(terms.asset() == HUGE ? CASH : terms.asset());
        final long debt = Math.max(0, -money.available(id, asset));
        return state.accounts.containsKey(id) && !state.accounts.get(id).enabled && (debt == 0 || chance.percent(30))
            ? of(CommandBytes.CHANGE_ACCOUNT, 1).putI32(48, id).putU8(52, 1)
            : of(CommandBytes.ADJUST_BALANCE, 1).putI32(48, id).putI32(52, asset).putI64(56, Sums.plus(debt, 20_000));
    }
}
