package io.everbook.engine;

import io.everbook.engine.admin.AccountCommands;
import io.everbook.engine.admin.Definitions;
import io.everbook.engine.admin.DirectoryCommands;
import io.everbook.engine.admin.InstrumentCommands;
import io.everbook.engine.admin.LedgerCommands;
import io.everbook.engine.admin.LimitCommands;
import io.everbook.engine.admin.PolicyCommands;
import io.everbook.engine.admin.SettingCommands;
import io.everbook.engine.admin.SiteCommands;
import io.everbook.engine.event.BalancePublisher;
import io.everbook.engine.event.EnrolmentPublisher;
import io.everbook.engine.extension.ExtensionCommands;
import io.everbook.engine.extension.ExtensionWork;
import io.everbook.engine.extension.RequestRunner;
import io.everbook.engine.gate.AbsentSessions;
import io.everbook.engine.gate.Authority;
import io.everbook.engine.gate.BusyCheck;
import io.everbook.engine.gate.CommandGate;
import io.everbook.engine.gate.DualControlCheck;
import io.everbook.engine.gate.Enrolment;
import io.everbook.engine.gate.KeyCommands;
import io.everbook.engine.gate.Logons;
import io.everbook.engine.money.MoneyCommands;
import io.everbook.engine.phase.Auctions;
import io.everbook.engine.phase.CalendarSteps;
import io.everbook.engine.phase.DueWork;
import io.everbook.engine.phase.Generations;
import io.everbook.engine.phase.InstrumentSteering;
import io.everbook.engine.phase.Phases;
import io.everbook.engine.phase.ReopeningCommands;
import io.everbook.engine.phase.ReopeningSteps;
import io.everbook.engine.phase.Uncross;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.AuctionTrial;

/** Creates and connects the components of an engine, in dependency order. */
final class Assembly extends TradingAssembly {
    final CommandGate gate;
    final Authority authority;
    final BusyCheck busy;
    final AbsentSessions absentSessions;
    final Logons logons;
    final DualControlCheck dualControl;
    final KeyCommands keys;
    final Phases phases;
    final DueWork dueWork;
    final ReopeningCommands reopening;
    final Generations generations;
    final Definitions definitions;
    final InstrumentCommands instruments;
    final DirectoryCommands directory;
    final AccountCommands accounts;
    final LedgerCommands ledger;
    final PolicyCommands policies;
    final SiteCommands siteCommands;
    final LimitCommands limits;
    final SettingCommands settings;
    final MoneyCommands money;
    final ExtensionCommands extensionCommands;
    final ExtensionWork extensionWork;

    Assembly(final EngineState state, final CommandGate.Factory gates) {
        super(state);

        // gate: authentication and authorisation.
        gate = gates.create(state, orderEvents);
        authority = new Authority(state);
        busy = new BusyCheck(state);
        absentSessions = new AbsentSessions(state, bulkCancels, accountEvents, accessEvents);
        logons = new Logons(state, gate, orderEvents, absentSessions);
        dualControl = new DualControlCheck(state, accessEvents);
        keys =
            new KeyCommands(state, absentSessions, new Enrolment(state, new EnrolmentPublisher(frame)), accessEvents);

        // admin: what operators define and change.
        definitions = new Definitions(state, definitionEvents);
        directory = new DirectoryCommands(state, accessEvents, definitionEvents);
        instruments = new InstrumentCommands(
            state, transitions, bulkCancels, directory, definitionEvents, marketEvents, accessEvents, extensions);
        accounts = new AccountCommands(state, bulkCancels, directory, accountEvents, accessEvents, extensions);
        ledger = new LedgerCommands(
            state, reductions, ledgerEvents, new BalancePublisher(state, frame), extensions, extensionClearing);
        policies = new PolicyCommands(state, scheduler, bulkCancels, transitions, reserves, marketEvents, extensions);
        siteCommands = new SiteCommands(state, definitionEvents, transitions);
        limits = new LimitCommands(state, accessEvents);
        settings = new SettingCommands(state, bulkCancels, accessEvents);

        // money: deposits, withdrawals and the safe mark.
        money = new MoneyCommands(state, frame, bulkCancels, instruments::isKnownAsset, extensions);

        // phase: trading states, auctions and timers.
        final Uncross uncross = new Uncross(state, scheduler, tradeHandler, closer, clearing, extensionClearing);
        final Auctions auctions = new Auctions(state, scheduler, uncross, closer, activations, bulkCancels,
            new AuctionTrial(state, extensionClearing, closer), marketEvents, extensions);
        phases = new Phases(state, transitions, auctions, scheduler, bulkCancels, marketEvents, accessEvents);
        final ReopeningSteps steps =
            new ReopeningSteps(state, transitions, auctions, scheduler, bulkCancels, marketEvents, extensions);
        reopening = new ReopeningCommands(
            state, new InstrumentSteering(state, scheduler, steps), absentSessions, pegs, accessEvents);
        generations = new Generations(state, reopening, money, frame);
        final CalendarSteps calendars = new CalendarSteps(state, phases, transitions, bulkCancels);
        dueWork = new DueWork(state, scheduler, bulkCancels, phases, steps, calendars, absentSessions, pegs, money);

        // extension: the commands, timers and requests of extensions.
        final RequestRunner requests =
            new RequestRunner(state, extensions.requests(), requestedOrders, bulkCancels, activations, scheduler);
        extensionCommands = new ExtensionCommands(state, extensions, requests, accessEvents);
        extensionWork = new ExtensionWork(state, extensions, requests, pegs, marketEvents, policies::halt);
    }
}
