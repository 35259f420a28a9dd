package io.everbook.perpetuals.reference;

import io.everbook.api.AdjustBalance;
import io.everbook.api.Balances;
import io.everbook.api.Bytes32;
import io.everbook.api.CancelOrder;
import io.everbook.api.CancelWithdrawal;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.Command;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineSession;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.ResumeChannel;
import io.everbook.api.Transfer;
import io.everbook.api.Withdrawal;
import io.everbook.perpetuals.MarginMode;
import io.everbook.perpetuals.PerpetualCommands;
import io.everbook.perpetuals.PerpetualEvent;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.fixture.EngineFixture;
import io.everbook.perpetuals.fixture.Event;
import io.everbook.protocol.Reason;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;

/** Moves money and changes margin settings at random, and predicts the responses (MGN-1, MGN-5, MGN-6, ADL-5). */
final class AccountFlow {
    private static final int TRADER = EngineFixture.TRADER;
    private static final int OPERATOR = EngineFixture.OPERATOR;
    private static final int CUSTODY = 4;
    private static final int SPOT = 9;
    private static final int DEALER = 9_999;

    private final Driver driver;
    private final Model model;
    private final Dice dice;
    private final Deque<Hold> holds = new ArrayDeque<>();

    private record Hold(Unit unit, long amount, Command<?> cancel) {
    }

    /** Defines a wallet channel, and a spot instrument in which a dealer sells any quantity at 2. */
    AccountFlow(final Driver driver) {
        this.driver = driver;
        model = driver.model;
        dice = driver.dice;
        final EngineFixture exchange = driver.exchange;
        exchange.session(CUSTODY, EngineFixture.CUSTOMER, new DefineSession().trader(false).custody(true));
        exchange.accept(OPERATOR, new DefineChannel().channel(1).custodySession(CUSTODY));
        exchange.accept(CUSTODY, new ResumeChannel().channel(1));
        exchange.instrument(SPOT, 1, 1, 1, 2);
        exchange.accept(OPERATOR, new ChangeInstrumentRules().instrument(SPOT).assets(SPOT, EngineFixture.USD));
        exchange.account(DEALER, 0);
        exchange.accept(OPERATOR, new AdjustBalance().account(DEALER).asset(SPOT).deposit(1L << 60));
        exchange.accept(TRADER, exchange.order(DEALER, SPOT, -(1L << 60), 2));
    }

    void next(final Market market) {
        final Position position = driver.anyPosition(market);
        final Unit cross = position.cross;
        switch (dice.below(16)) {
            case 0 -> withdraw(cross, amount(cross));
            case 1 -> transfer(cross, market.asset.crossUnits.get(cross.account % model.accounts + 1), amount(cross));
            case 2 -> buySpot(model.assets.get(0).crossUnits.get(cross.account), dice.of(1, 1, 2));
            case 3, 4 -> cancelHold();
            case 5, 6 -> setLeverage(position, (int) dice.of(0, 1, 5, 10, 20, 50, market.maxLeverage(0)));
            case 7 -> setMode(position, dice.of(List.of(MarginMode.values())));
            case 8, 9 -> moveMargin(position, dice.oneIn(2) ? amount(cross) : -amount(position.unit));
            case 10 -> changeFund(market.asset, market.asset.fund > 0 && dice.oneIn(2)
                ? -market.asset.fund : dice.between(1, driver.scale / dice.of(2, 50)));
            default -> deposit(cross, dice.between(1, driver.scale / (cross.withdrawable() > 0 ? 16 : 1)));
        }
    }

    void deposit(final Unit unit, final long amount) {
        driver.send(OPERATOR, new AdjustBalance().account(unit.account).asset(unit.asset.id).deposit(amount),
            () -> unit.wallet += amount, unit.account, unit.asset.id, amount);
    }

    void setLeverage(final Position position, final int leverage) {
        driver.send(TRADER, PerpetualCommands.setLeverage(position.unit.account, position.market.id, leverage), () -> {
            final int before = position.leverage;
            Reason reason = Reason.NONE;
            position.leverage = leverage;
            if (leverage < 1) {
                reason = Reason.INVALID_FIELD;
            } else if (leverage > before && leverage > position.market.maxLeverage(position.exposure())) {
                reason = Reason.POSITION_LIMIT;
            } else if (leverage < before && position.unit.usableEquity() < position.unit.initialMargin()) {
                reason = Reason.INSUFFICIENT_BALANCE;
            }
            if (model.respond("leverage", reason)) {
                expectSettings(position);
            } else {
                position.leverage = before;
            }
        }, "leverage", leverage, position);
    }

    void setMode(final Position position, final MarginMode mode) {
        driver.send(TRADER, PerpetualCommands.setMarginMode(position.unit.account, position.market.id, mode), () -> {
            final Reason reason = position.size != 0 ? Reason.OPEN_POSITIONS
                : !position.orders.isEmpty() ? Reason.ACCOUNT_IN_USE
                : mode == MarginMode.CROSS && position.unit.wallet < 0 ? Reason.ACCOUNT_NOT_EMPTY : Reason.NONE;
            if (model.respond("mode", mode == position.mode() ? Reason.NONE : reason)) {
                if (position.mode() == MarginMode.ISOLATED && position.isEmpty()) {
                    model.moveMargin(position, -Math.max(0, position.unit.wallet));
                }
                if (mode != position.mode()) {
                    position.mode(mode);
                }
                expectSettings(position);
            }
        }, mode, position);
    }

    private void expectSettings(final Position position) {
        model.expect("MGN-1", new PerpetualEvent.MarginSettingsChanged(
            position.unit.account, position.market.id, position.leverage, position.mode()));
    }

    private void moveMargin(final Position position, final long amount) {
        driver.send(TRADER, PerpetualCommands.moveMargin(position.unit.account, position.market.id, amount), () -> {
            final boolean isUnused = position.unit == position.cross || position.isEmpty() && position.unit.wallet == 0;
            if (model.respond(amount > 0 ? "margin in" : "margin out", isUnused ? Reason.INVALID_COMBINATION
                : amount > 0 ? topUpFault(position, amount) : debitFault(position.unit, -amount, false))) {
                model.settleFunding(position, "when margin moves");
                model.moveMargin(position, amount);
            }
        }, "margin", amount, position);
    }

    /** The move first pays the position its funding, a gain that can be held. A rejection undoes that payment. */
    private Reason topUpFault(final Position position, final long amount) {
        final boolean isHeld = position.market.hasSafeguards && position.owed() < 0
            && driver.invariants.view().market(position.market.id).withdrawalsSuspended();
        final long gain = isHeld ? -position.owed() : 0;
        final boolean isUndone = model.peek() instanceof Event.Rejected;
        if (isHeld) {
            model.tally.add("ADL-5", isUndone ? "funding of a rejected move" : "funding of a move");
        }
        position.cross.possibleGain += gain;
        return debitFault(position.cross, amount + (isUndone ? gain : 0), false);
    }

    /** Often the most that may leave the unit, or one more. */
    private long amount(final Unit unit) {
        final long most = Math.max(0, unit.withdrawable() - driver.invariants.heldGain(unit));
        return Math.max(1, dice.of(most, most + 1, dice.between(1, most), dice.between(1, most / 8)));
    }

    private Reason debitFault(final Unit unit, final long amount, final boolean namesSuspension) {
        if (amount > unit.withdrawable()) {
            return Reason.INSUFFICIENT_BALANCE;
        }
        if (amount + driver.invariants.heldGain(unit) <= unit.withdrawable()) {
            return Reason.NONE;
        }
        model.tally.add("ADL-5", "gain held");
        return namesSuspension ? Reason.WITHDRAWALS_SUSPENDED : Reason.INSUFFICIENT_BALANCE;
    }

    /** The ledger checks the balance first, which lacks the funding that a sweep has yet to pay in. */
    private Reason balanceOr(final Unit unit, final long amount, final Reason otherwise) {
        if (amount > unit.wallet && amount <= unit.withdrawable()) {
            model.tally.add("MGN-6", "funding not yet received");
        }
        return amount > unit.wallet ? Reason.INSUFFICIENT_BALANCE : otherwise;
    }

    /** {@link Invariants} checks when the view reports a suspension, which stops all withdrawals before version 8. */
    private Reason suspensionOr(final Asset asset, final Reason otherwise) {
        final Market market = asset.markets.get(0);
        return !market.hasSafeguards && driver.invariants.view().market(market.id).withdrawalsSuspended()
            ? Reason.WITHDRAWALS_SUSPENDED : otherwise;
    }

    private boolean isOverdrawn(final Unit unit) {
        return model.assets.stream().anyMatch(asset -> asset.crossUnits.get(unit.account).wallet < 0);
    }

    private void withdraw(final Unit unit, final long amount) {
        final UUID id = driver.newId();
        final boolean isHeld = dice.oneIn(2);
        final Command<?> command = isHeld
            ? new RequestWithdrawal().terms(new Withdrawal(id, unit.account, unit.asset.id, amount, 0, 1, Bytes32.ZERO))
            : new AdjustBalance().account(unit.account).asset(unit.asset.id).withdraw(amount);
        driver.send(isHeld ? TRADER : OPERATOR, command, () -> {
            if (model.respond("withdrawal", isHeld && isOverdrawn(unit) ? Reason.ACCOUNT_OVERDRAWN
                : balanceOr(unit, amount, suspensionOr(unit.asset, debitFault(unit, amount, true))))) {
                unit.wallet -= amount;
                if (isHeld) {
                    hold(unit, amount, new CancelWithdrawal().account(unit.account).requestId(id));
                }
            }
        }, -amount, unit);
    }

    private void transfer(final Unit from, final Unit to, final long amount) {
        driver.send(TRADER, transfer(from.asset, from.account, to.account, amount), () -> {
            if (model.respond("transfer", isOverdrawn(from) ? Reason.ACCOUNT_OVERDRAWN
                : balanceOr(from, amount, debitFault(from, amount, true)))) {
                from.wallet -= amount;
                to.wallet += amount;
            }
        }, amount, to.account, from);
    }

    private Transfer transfer(final Asset asset, final int from, final int to, final long amount) {
        return new Transfer().requestId(driver.newId()).asset(asset.id).fromAccount(from).toAccount(to).amount(amount);
    }

    /** Pays new money into the fund, or moves some of it to the fee account. */
    void changeFund(final Asset asset, final long amount) {
        final Transfer command = amount < 0 ? transfer(asset, Perpetuals.FUND_ACCOUNT, Balances.FEE_ACCOUNT, -amount)
            : transfer(asset, Balances.CORRECTIONS_ACCOUNT, Perpetuals.FUND_ACCOUNT, amount);
        driver.send(OPERATOR, command, () -> {
            if (model.respond("fund", -amount > asset.fund ? Reason.INSUFFICIENT_BALANCE : Reason.NONE)) {
                asset.fund += amount;
                asset.fees += Math.max(0, -amount);
            }
        }, "fund", asset.id, amount);
    }

    /** A bid at 1 rests, and one at 2 fills. */
    private void buySpot(final Unit unit, final long price) {
        final long quantity = Math.max(1, amount(unit) / price);
        driver.send(TRADER, driver.exchange.order(unit.account, SPOT, quantity, price), () -> {
            if (model.respond("spot", balanceOr(unit, price * quantity, debitFault(unit, price * quantity, false)))) {
                final long orderId = model.take(Event.Accepted.class).orderId();
                unit.wallet -= price * quantity;
                if (price == 1) {
                    hold(unit, quantity, new CancelOrder().instrument(SPOT).orderId(orderId));
                } else {
                    model.take(Event.Executed.class);
                    model.take(Event.Executed.class);
                    unit.asset.spentOnSpot += price * quantity;
                }
            }
        }, "spot", quantity, price, unit);
    }

    private void hold(final Unit unit, final long amount, final Command<?> cancel) {
        unit.held += amount;
        holds.add(new Hold(unit, amount, cancel));
    }

    private void cancelHold() {
        final Hold hold = holds.poll();
        if (hold != null) {
            driver.send(TRADER, hold.cancel, () -> {
                model.respond("release", Reason.NONE);
                if (hold.cancel instanceof CancelOrder) {
                    model.take(Event.Ended.class);
                }
                hold.unit.held -= hold.amount;
                hold.unit.wallet += hold.amount;
            }, hold.amount, hold.unit);
        }
    }
}
