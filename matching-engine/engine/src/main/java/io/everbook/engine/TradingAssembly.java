package io.everbook.engine;

import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.event.AccountPublisher;
import io.everbook.engine.event.DefinitionPublisher;
import io.everbook.engine.event.EventFrame;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.event.LedgerPublisher;
import io.everbook.engine.event.MarketPublisher;
import io.everbook.engine.event.QuotePublisher;
import io.everbook.engine.event.SpecialPublisher;
import io.everbook.engine.event.WorkPublisher;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.order.Activations;
import io.everbook.engine.order.AmountQuantity;
import io.everbook.engine.order.EntryCheck;
import io.everbook.engine.order.ListEntry;
import io.everbook.engine.order.MassCancelling;
import io.everbook.engine.order.OrderAmend;
import io.everbook.engine.order.OrderCancel;
import io.everbook.engine.order.OrderEntry;
import io.everbook.engine.order.OrderFinder;
import io.everbook.engine.order.OrderReplace;
import io.everbook.engine.order.Pegs;
import io.everbook.engine.order.PendingCancels;
import io.everbook.engine.order.PreTradeRiskCheck;
import io.everbook.engine.order.QuoteEntry;
import io.everbook.engine.order.RequestedOrders;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.BulkCancellations;
import io.everbook.engine.trade.Clearing;
import io.everbook.engine.trade.ClientIds;
import io.everbook.engine.trade.ExtensionClearing;
import io.everbook.engine.trade.MatchGuard;
import io.everbook.engine.trade.OrderCloser;
import io.everbook.engine.trade.OrderRun;
import io.everbook.engine.trade.QuoteProtection;
import io.everbook.engine.trade.ReduceOnlyOrders;
import io.everbook.engine.trade.Reserves;
import io.everbook.engine.trade.Scheduler;
import io.everbook.engine.trade.StateTransitions;
import io.everbook.engine.trade.TradeHandler;

/** Creates the components on the path of an order: its checks, its run against the book, and its events. */
abstract class TradingAssembly {
    final IncomingCommand command;
    final EventFrame frame;
    final EventPublisher orderEvents;
    final QuoteProtection protection;
    final ClientIds clientIds;
    final OrderEntry orderEntry;
    final ListEntry listEntry;
    final QuoteEntry quoteEntry;
    final OrderCancel orderCancel;
    final OrderAmend orderAmend;
    final OrderReplace orderReplace;
    final Pegs pegs;
    final ReduceOnlyOrders reductions;
    final MassCancelling massCancelling;
    final MarketPublisher marketEvents;
    final LedgerPublisher ledgerEvents;
    final AccountPublisher accountEvents;
    final DefinitionPublisher definitionEvents;
    final AccessPublisher accessEvents;
    final Reserves reserves;
    final OrderCloser closer;
    final Clearing clearing;
    final TradeHandler tradeHandler;
    final StateTransitions transitions;
    final Scheduler scheduler;
    final BulkCancellations bulkCancels;
    final Activations activations;
    final ExtensionCalls extensions;
    final ExtensionClearing extensionClearing;
    final RequestedOrders requestedOrders;

    TradingAssembly(final EngineState state) {
        // command: decoding of the input.
        command = new IncomingCommand();

        // event: encoding of the output.
        frame = new EventFrame(state);
        orderEvents = new EventPublisher(state, frame);
        final SpecialPublisher specialEvents = new SpecialPublisher(state, frame, orderEvents);
        marketEvents = new MarketPublisher(state, frame);
        ledgerEvents = new LedgerPublisher(state, frame);
        final QuotePublisher quoteEvents = new QuotePublisher(frame);
        accountEvents = new AccountPublisher(frame);
        definitionEvents = new DefinitionPublisher(frame);
        accessEvents = new AccessPublisher(frame);

        // trade: matching, the consequences of trades, and the closing of orders.
        reserves = new Reserves(state);
        extensions = new ExtensionCalls(state, frame);
        extensionClearing = new ExtensionClearing(state, extensions);
        clientIds = new ClientIds(state, specialEvents, accessEvents);
        closer = new OrderCloser(state, command, orderEvents, specialEvents, reserves, clientIds);
        clearing = new Clearing(state, reserves, orderEvents, ledgerEvents, extensionClearing);
        protection = new QuoteProtection(state, closer, quoteEvents, accessEvents);
        tradeHandler = new TradeHandler(state, clearing, specialEvents, closer, protection);
        transitions = new StateTransitions(state, marketEvents, extensions);
        final MatchGuard guard = new MatchGuard(state, specialEvents, closer, tradeHandler, transitions, reserves,
            extensionClearing);
        reductions = new ReduceOnlyOrders(state, reserves, tradeHandler, closer, specialEvents);
        scheduler = new Scheduler(state, new WorkPublisher(state, frame), reductions);
        bulkCancels = new BulkCancellations(state, scheduler, closer, reserves);
        final OrderRun run =
            new OrderRun(state, guard, tradeHandler, closer, specialEvents, reserves, reductions, extensionClearing);

        // order: what commands do to orders, once these have passed their checks.
        final AmountQuantity amounts = new AmountQuantity(state, guard, run.liquidity());
        final PreTradeRiskCheck riskCheck =
            new PreTradeRiskCheck(state, reserves, guard, run.liquidity(), amounts, extensions);
        run.register(scheduler, riskCheck::holdCost);
        activations = new Activations(
            state, scheduler, run, closer, specialEvents, transitions, riskCheck, reductions, protection);
        pegs = new Pegs(state, run, closer, riskCheck, scheduler, specialEvents);
        final EntryCheck check = new EntryCheck(state, run.matcher(), riskCheck, reductions, clientIds);
        orderEntry = new OrderEntry(
            state, check, amounts, run, activations, closer.ties(), reserves, orderEvents, specialEvents);
        listEntry = new ListEntry(
            state, check, orderEntry, closer.lists(), activations, reserves, orderEvents, specialEvents);
        final PendingCancels pendingCancels = new PendingCancels(state, closer, bulkCancels);
        quoteEntry = new QuoteEntry(
            state, check, orderEntry, riskCheck, closer, pendingCancels, activations, orderEvents, quoteEvents);
        final OrderFinder finder = new OrderFinder(state);
        orderCancel = new OrderCancel(state, finder, closer, pendingCancels, accessEvents);
        orderAmend = new OrderAmend(state, finder, riskCheck, closer, run, tradeHandler, activations, orderEvents,
            specialEvents);
        orderReplace = new OrderReplace(state, finder, check, orderEntry, closer, specialEvents);
        requestedOrders =
            new RequestedOrders(state, check, orderEntry, riskCheck, activations, clearing, closer, orderEvents);
        extensions.requests().checkWith(requestedOrders);
        massCancelling = new MassCancelling(state, closer, pendingCancels, definitionEvents);
    }
}
