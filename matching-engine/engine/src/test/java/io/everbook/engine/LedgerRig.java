package io.everbook.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.SetFees;

import java.util.List;

import static io.everbook.engine.EngineRig.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An engine whose money can be looked at: account 5 of session 101, account 6 of session 201, instrument 7 trading
 * asset 1 for asset 2.
 */
final class LedgerRig {
    static final int BASE = 1;
    static final int QUOTE = 2;

    final EngineRig rig;
    private final EngineConfig config;

    LedgerRig(final EngineConfig config) {
        this.config = config;
        rig = new EngineRig(config).readyToTrade();
        account(5, 10, 101);
        account(6, 20, 201);
        rules(new ChangeInstrumentRules());
    }

    static LedgerRig spot() {
        return new LedgerRig(EngineConfig.builder().logicVersion(1).spotRisk().conclude());
    }

    private void account(final int id, final int participant, final int session) {
        rig.send(OPERATOR, new DefineAccount().account(id).participant(participant));
        rig.send(OPERATOR, new ChangeSession().targetSession(session).account(id));
    }

    LedgerRig rules(final ChangeInstrumentRules rules) {
        assertThat(rig.send(OPERATOR, rules.instrument(7).assets(BASE, QUOTE)))
            .noneMatch(line -> line.contains("REJECTED"));
        return this;
    }

    LedgerRig fees(final int maker, final int taker) {
        rig.send(OPERATOR, new SetFees().rates(maker, taker));
        return this;
    }

    LedgerRig deposit(final int account, final int asset, final long amount) {
        assertThat(rig.send(OPERATOR, new AdjustBalance().account(account).asset(asset).deposit(amount)).get(0))
            .contains("BALANCE");
        return this;
    }

    List<String> send(final int session, final Command<?> command) {
        return rig.send(session, command);
    }

    /** Balance and, behind a slash, what is reserved of it. */
    String funds(final int account, final int asset) {
        return rig.engine().balance(account, asset) + "/" + rig.engine().reserved(account, asset);
    }

    /** Goes on with an engine made from a snapshot of this one. */
    void copy() {
        rig.engine(SnapshotCopy.of(rig.engine(), config));
    }
}
