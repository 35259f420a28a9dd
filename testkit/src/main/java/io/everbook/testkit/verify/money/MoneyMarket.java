package io.everbook.testkit.verify.money;

import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineKey;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.KeyRight;
import io.everbook.site.access.NewKey;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Defines one instrument without trading fees, three customers without funds, and one channel. Each participant uses
 * its id for its session and its account too.
 */
final class MoneyMarket {
    static final int OPERATOR = 1;
    static final List<Integer> CUSTOMERS = List.of(2, 3, 4);
    static final int CUSTODIAN = 9;
    static final int CHANNEL = 1;
    static final int INSTRUMENT = 1;
    static final int BASE = 1;
    static final int QUOTE = 2;
    /** Deposits of this asset are refunded, unless the channel is closed (DEP-2). */
    static final int UNKNOWN_ASSET = 3;
    /** Deposits for this account go to the suspense account. */
    static final int UNKNOWN_ACCOUNT = 99;

    private final Map<Integer, NewKey> keys = new HashMap<>();
    private final String operatorSecret = UUID.randomUUID().toString();

    String secret(final int participant) {
        return participant == OPERATOR ? operatorSecret : keys.get(participant).own();
    }

    List<Command<?>> definitions() {
        final List<Command<?>> commands = new ArrayList<>();
        commands.add(new DefineInstrument().instrument(INSTRUMENT).tickSize(1).lotSize(1).priceRange(1, 1_000)
            .quantityRange(1, 1_000));
        commands.add(new ChangeInstrumentRules().instrument(INSTRUMENT).assets(BASE, QUOTE));
        CUSTOMERS.forEach(id -> commands.addAll(customer(id, true)));
        commands.addAll(List.of(new DefineParticipant().participant(CUSTODIAN),
            new DefineSession().newSession(CUSTODIAN).participant(CUSTODIAN).trader(false).custody(true),
            key(CUSTODIAN).rights(KeyRight.CUSTODY), new DefineChannel().channel(CHANNEL).custodySession(CUSTODIAN)));
        return commands;
    }

    List<Command<?>> customer(final int id, final boolean withdraws) {
        return List.of(new DefineParticipant().participant(id),
            new DefineSession().newSession(id).participant(id).withdraw(withdraws),
            new DefineAccount().account(id).participant(id), new ChangeSession().targetSession(id).account(id),
            key(id).rights(KeyRight.TRADER, KeyRight.WITHDRAW));
    }

    NewKey keyOf(final int participant) {
        return keys.get(participant);
    }

    private DefineKey key(final int participant) {
        return new DefineKey().participant(participant).name("api")
            .proof(keys.computeIfAbsent(participant, id -> NewKey.pair()).known());
    }
}
