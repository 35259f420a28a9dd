package io.everbook.engine.reference;

/**
 * The families of rules, each in a class of its own, and how they reach each other.
 */
class ReferenceParts {
    final ReferenceState state;
    final ReferenceEvents events;
    final ReferenceBooks books;
    final ReferenceOrderCloser endings;
    final SelfTrades selfTrades;
    final ReferenceReach reach;
    final ReferenceMoney money;
    final ReferenceBalances balances;
    final ReferenceQuotes quotes;
    final ReferenceAccounts accounts;
    final ReferencePhases phases;
    final ReferenceMatching matching;
    final ReferenceStops stops;
    final ReferenceAuction auction;
    final ReferenceChecks checks;
    final ReferenceFunds funds;
    final ReferenceChannels channels;
    final ReferenceWithdrawals withdrawals;
    final ReferenceSafety safety;
    final ReferencePositions positions = new ReferencePositions(this);
    final ReferenceTies ties = new ReferenceTies(this);
    final ReferenceAssets assets = new ReferenceAssets(this);
    final ReferenceDirectory directory = new ReferenceDirectory(this);
    final ReferenceSizes sizes = new ReferenceSizes(this);

    ReferenceParts(final ReferenceState state) {
        this.state = state;
        this.events = new ReferenceEvents(state);
        this.books = books(state, events);
        this.endings = new ReferenceOrderCloser(state, events, books);
        this.selfTrades = new SelfTrades(state);
        this.reach = new ReferenceReach(state, selfTrades);
        this.money = new ReferenceMoney(state, reach);
        this.balances = new ReferenceBalances(state, money, events);
        this.accounts = new ReferenceAccounts(this);
        this.checks = new ReferenceChecks(state, money, sizes);
        this.quotes = new ReferenceQuotes(this);
        this.auction = new ReferenceAuction(this);
        this.phases = new ReferencePhases(this);
        this.matching = new ReferenceMatching(this);
        this.stops = new ReferenceStops(this);
        this.funds = new ReferenceFunds(this);
        this.channels = new ReferenceChannels(state);
        this.withdrawals = new ReferenceWithdrawals(this);
        this.safety = new ReferenceSafety(this);
    }

    ReferenceBooks books(final ReferenceState shared, final ReferenceEvents told) {
        return new ReferenceBooks(shared, told);
    }
}
