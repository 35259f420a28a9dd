package io.everbook.engine.event;

import io.everbook.api.Balances;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.book.OrderRow;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.risk.RecentTrades;
import io.everbook.engine.session.Operator;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.BalanceAdjustedEncoder;
import io.everbook.protocol.FeesSetEncoder;
import io.everbook.protocol.FillSettledEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SetFeesDecoder;
import io.everbook.protocol.SettlementFailedEncoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.TradeBustedEncoder;

import static io.everbook.engine.table.LittleEndian.inWord;
import static io.everbook.engine.table.LittleEndian.putLong;

/** Encodes the events of balances, fees and busted trades. Every byte is written, padding too. */
public final class LedgerPublisher {
    private final EngineState state;
    private final EventFrame frame;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final BalanceAdjustedEncoder adjusted = new BalanceAdjustedEncoder();
    private final FeesSetEncoder feesSet = new FeesSetEncoder();
    private final SettlementFailedEncoder unsettled = new SettlementFailedEncoder();
    private final TradeBustedEncoder busted = new TradeBustedEncoder();

    /** Creates the publisher, which reads current balances and recent trades from the ledger. */
    public LedgerPublisher(final EngineState state, final EventFrame frame) {
        this.state = state;
        this.frame = frame;
    }

    /** BalanceAdjusted, with what the account has of the asset now, and what of it is reserved. */
    public void adjusted(final IncomingCommand command, final int account, final int asset) {
        final Balances balances = state.ledger().balances();
        adjusted.wrapAndApplyHeader(frame.buffer(), frame.claim(BalanceAdjustedEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(command.number())
            .balance(balances.balance(account, asset))
            .reserved(balances.reserved(account, asset))
            .account(account)
            .asset(asset);
        frame.response(adjusted.header(), command.session());
    }

    /** FeesSet, with both rates. */
    public void feesSet(final IncomingCommand command, final SetFeesDecoder set) {
        feesSet.wrapAndApplyHeader(frame.buffer(), frame.claim(FeesSetEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(command.number())
            .account(set.account())
            .instrument(command.instrument())
            .makerRate(set.makerRate())
            .takerRate(set.takerRate());
        frame.response(feesSet.header(), command.session());
    }

    /** Publishes FillSettled after the fill, with one side's fee. A rebate is negative. */
    public void settled(final int asset, final Session owner, final long row, final long tradeId, final long fee) {
        final long event = frame.event(FillSettledEncoder.TEMPLATE_ID, FillSettledEncoder.BLOCK_LENGTH, owner, false);
        putLong(event + FillSettledEncoder.tradeIdEncodingOffset(), tradeId);
        putLong(event + FillSettledEncoder.orderIdEncodingOffset(), state.orderIdOf(row));
        putLong(event + FillSettledEncoder.feeEncodingOffset(), fee);
        putLong(event + FillSettledEncoder.accountEncodingOffset(),
            inWord(FillSettledEncoder.accountEncodingOffset(), state.accounts().idOf(OrderRow.account(row)))
                | inWord(FillSettledEncoder.assetEncodingOffset(), asset));
    }

    /** SettlementFailed, to the operator, after both fills. */
    public void unsettled(final Instrument instrument, final long tradeId, final Reason reason) {
        unsettled.wrapAndApplyHeader(frame.buffer(), frame.claim(SettlementFailedEncoder.BLOCK_LENGTH), messageHeader)
            .tradeId(tradeId)
            .instrument(instrument.id())
            .reason(reason)
            .pad1((short) 0)
            .pad2(0);
        frame.event(unsettled.header(), state.sessions().find(Operator.SESSION));
    }

    /** Publishes TradeBusted to one side of a busted or corrected trade. */
    public void busted(
        final Instrument instrument, final long tradeId, final int row, final Side side, final long corrected) {
        final int at = side == Side.BUY ? 0 : 1;
        final RecentTrades trades = state.ledger().trades();
        encode(instrument, tradeId, row, corrected)
            .commandNumber(0)
            .orderId(trades.get(row, RecentTrades.BUY_ORDER + at))
            .side(side);
        frame.event(busted.header(), state.sessions().at((int) (trades.get(row, RecentTrades.BUYER + at) >>> 32)));
    }

    /** Publishes TradeBusted to the command's sender, after both sides have received it. */
    public void bustedInResponse(
        final IncomingCommand command,
        final Instrument instrument,
        final long tradeId,
        final int row,
        final long corrected) {
        encode(instrument, tradeId, row, corrected)
            .commandNumber(command.number())
            .orderId(0)
            .side(Side.NULL_VAL);
        frame.response(busted.header(), command.session());
    }

    private TradeBustedEncoder encode(
        final Instrument instrument, final long tradeId, final int row, final long corrected) {
        final RecentTrades trades = state.ledger().trades();
        return busted.wrapAndApplyHeader(
                frame.buffer(), frame.claim(TradeBustedEncoder.BLOCK_LENGTH), messageHeader)
            .tradeId(tradeId)
            .price(trades.get(row, RecentTrades.PRICE))
            .quantity(trades.get(row, RecentTrades.QUANTITY))
            .correctedPrice(corrected)
            .instrument(instrument.id())
            .pad1((short) 0)
            .pad2(0);
    }
}
