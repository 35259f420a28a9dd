package io.everbook.engine;

import io.everbook.engine.admin.AccountCommands;
import io.everbook.engine.admin.Definitions;
import io.everbook.engine.admin.InstrumentCommands;
import io.everbook.engine.admin.LedgerCommands;
import io.everbook.engine.admin.LimitCommands;
import io.everbook.engine.admin.PolicyDesk;
import io.everbook.engine.admin.SiteCommands;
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
import io.everbook.engine.gate.AbsentSessions;
import io.everbook.engine.gate.Authority;
import io.everbook.engine.gate.CommandGate;
import io.everbook.engine.gate.KeyCommands;
import io.everbook.engine.gate.Logons;
import io.everbook.engine.gate.Oversight;
import io.everbook.engine.order.Activations;
import io.everbook.engine.order.AmountQuantity;
import io.everbook.engine.order.Cover;
import io.everbook.engine.order.EntryCheck;
import io.everbook.engine.order.ListEntry;
import io.everbook.engine.order.MassCancelling;
import io.everbook.engine.order.OrderAmend;
import io.everbook.engine.order.OrderCancel;
import io.everbook.engine.order.OrderEntry;
import io.everbook.engine.order.OrderFinder;
import io.everbook.engine.order.OrderReplace;
import io.everbook.engine.order.Pegs;
import io.everbook.engine.order.QuoteEntry;
import io.everbook.engine.partition.EngineState;
import io.everbook.engine.phase.Auctions;
import io.everbook.engine.phase.DueWork;
import io.everbook.engine.phase.Generations;
import io.everbook.engine.phase.Phases;
import io.everbook.engine.phase.ReopeningCommands;
import io.everbook.engine.phase.ReopeningSteps;
import io.everbook.engine.trade.Calls;
import io.everbook.engine.trade.Clearing;
import io.everbook.engine.trade.ClientIds;
import io.everbook.engine.trade.Elections;
import io.everbook.engine.trade.MatchGuard;
import io.everbook.engine.trade.OrderEnding;
import io.everbook.engine.trade.OrderRun;
import io.everbook.engine.trade.QuoteProtection;
import io.everbook.engine.trade.Reductions;
import io.everbook.engine.trade.Reserves;
import io.everbook.engine.trade.TradeDesk;
import io.everbook.engine.trade.Withdrawals;

/**
 * The plan of an engine: all its parts, room by room, each made from those above it. From the gate upwards it is the
 * way of an order: past its checks, against the book, and to the events that tell of its trades.
 */
final class Assembly {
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
    final MassCancelling massCancelling;
    final CommandGate gate;
    final Authority authority;
    final AbsentSessions absentSessions;
    final Logons logons;
    final Oversight oversight;
    final KeyCommands keys;
    final Phases phases;
    final DueWork dueWork;
    final ReopeningCommands reopening;
    final Generations generations;
    final Definitions definitions;
    final InstrumentCommands instruments;
    final AccountCommands accounts;
    final LedgerCommands ledger;
    final PolicyDesk policies;
    final SiteCommands siteCommands;
    final LimitCommands limits;

    Assembly(final EngineState state, final CommandGate.Factory gates) {
        // command: what is read.
        command = new IncomingCommand();

        // event: what is told.
        frame = new EventFrame(state);
        orderEvents = new EventPublisher(state, frame);
        final SpecialPublisher specialEvents = new SpecialPublisher(state, frame, orderEvents);
        final MarketPublisher marketEvents = new MarketPublisher(state, frame);
        final LedgerPublisher ledgerEvents = new LedgerPublisher(state, frame);
        final QuotePublisher quoteEvents = new QuotePublisher(frame);
        final AccountPublisher accountEvents = new AccountPublisher(frame);
        final DefinitionPublisher definitionEvents = new DefinitionPublisher(frame);
        final AccessPublisher accessEvents = new AccessPublisher(frame);

        // trade: how orders run against the book, what their trades bring about, and how they end.
        final Reserves reserves = new Reserves(state);
        final Elections elections = new Elections(state);
        clientIds = new ClientIds(state, specialEvents, accessEvents);
        final OrderEnding ending = new OrderEnding(state, command, orderEvents, elections, reserves, clientIds);
        final Withdrawals withdrawals = new Withdrawals(state, ending, reserves);
        final Clearing clearing = new Clearing(state, reserves, orderEvents, ledgerEvents);
        protection = new QuoteProtection(state, ending, quoteEvents);
        final TradeDesk desk = new TradeDesk(state, clearing, specialEvents, elections, ending, protection);
        final Calls calls = new Calls(state, marketEvents);
        final MatchGuard guard = new MatchGuard(state, specialEvents, ending, desk, calls, reserves);
        final Reductions reductions = new Reductions(state, reserves, desk, ending, specialEvents);
        final OrderRun run = new OrderRun(state, guard, desk, ending, specialEvents, reserves, reductions);

        // order: what commands do to orders, once these have passed their checks.
        final AmountQuantity amounts = new AmountQuantity(state, guard, run.liquidity());
        final Cover cover = new Cover(state, reserves, guard, run.liquidity(), amounts);
        final Activations activations =
            new Activations(state, elections, run, ending, specialEvents, calls, cover, reductions);
        pegs = new Pegs(state, run, ending, cover, activations, specialEvents);
        final EntryCheck check = new EntryCheck(state, run.matcher(), cover, reductions, clientIds);
        orderEntry =
            new OrderEntry(state, check, amounts, run, activations, reserves, orderEvents, specialEvents, pegs);
        listEntry = new ListEntry(
            state, check, orderEntry, ending.lists(), activations, reserves, orderEvents, specialEvents);
        quoteEntry = new QuoteEntry(
            state, check, orderEntry, protection, cover, ending, activations, orderEvents, quoteEvents);
        final OrderFinder finder = new OrderFinder(state);
        orderCancel = new OrderCancel(finder, ending);
        orderAmend = new OrderAmend(state, finder, cover, ending, run, desk, activations, orderEvents, specialEvents);
        orderReplace = new OrderReplace(state, finder, check, orderEntry, ending, specialEvents);
        massCancelling = new MassCancelling(state, ending, definitionEvents);

        // gate: who may send what, and from where.
        gate = gates.create(state, orderEvents);
        authority = new Authority(state, massCancelling);
        absentSessions = new AbsentSessions(state, withdrawals, accountEvents);
        logons = new Logons(state, gate, orderEvents, absentSessions);
        oversight = new Oversight(state, accessEvents);
        keys = new KeyCommands(state, absentSessions, accessEvents);

        // phase: what the trading day and the clock bring.
        final Auctions auctions = new Auctions(state, desk, ending, activations, withdrawals, clearing, marketEvents);
        phases = new Phases(state, calls, auctions, activations, withdrawals, marketEvents);
        final ReopeningSteps steps = new ReopeningSteps(state, calls, auctions, activations, withdrawals, marketEvents);
        reopening = new ReopeningCommands(state, steps, absentSessions, pegs, accessEvents);
        generations = new Generations(state, reopening, frame);
        dueWork = new DueWork(state, withdrawals, phases, steps, calls, auctions, absentSessions, pegs);

        // admin: what operators define and change.
        definitions = new Definitions(state, definitionEvents);
        instruments = new InstrumentCommands(state, calls, withdrawals, definitionEvents, marketEvents, accessEvents);
        accounts = new AccountCommands(state, withdrawals, accountEvents);
        ledger = new LedgerCommands(state, reductions, ledgerEvents);
        policies = new PolicyDesk(state, calls, reserves, marketEvents);
        siteCommands = new SiteCommands(state, definitionEvents);
        limits = new LimitCommands(state, accessEvents);
    }
}
