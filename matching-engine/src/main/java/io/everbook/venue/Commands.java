package io.everbook.venue;

import io.everbook.api.ChangeInstrument;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ChangeSession;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineKey;
import io.everbook.api.DefineSession;
import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.api.RaiseLimits;
import io.everbook.api.SetOrderLimits;
import io.everbook.engine.book.Instrument.Filters;
import io.everbook.engine.book.InstrumentRules;
import io.everbook.engine.book.InstrumentTerms;
import io.everbook.engine.book.KeyedSetting;
import io.everbook.engine.book.OrderLimits;
import io.everbook.engine.session.Role;
import io.everbook.engine.state.Limits;
import io.everbook.protocol.ChangeInstrumentRulesEncoder;
import io.everbook.protocol.InstrumentState;
import io.everbook.venue.VenueState.Session;
import io.everbook.venue.VenueState.SessionSettings;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Builds the commands that have many fields from the values of a {@link VenueState}. */
final class Commands {
    private Commands() {
    }

    static RaiseLimits limits(final Limits limits) {
        return new RaiseLimits().maxParticipants(limits.participants()).maxSessions(limits.sessions())
            .maxInstruments(limits.instruments()).maxAccounts(limits.accounts());
    }

    static DefineInstrument instrument(final Filters filters, final InstrumentState state) {
        return new DefineInstrument().tickSize(filters.tickSize()).lotSize(filters.lotSize()).state(state)
            .priceRange(filters.minPrice(), filters.maxPrice())
            .quantityRange(filters.minQuantity(), filters.maxQuantity());
    }

    static ChangeInstrument filters(final Filters filters) {
        return new ChangeInstrument().tickSize(filters.tickSize()).lotSize(filters.lotSize())
            .priceRange(filters.minPrice(), filters.maxPrice())
            .quantityRange(filters.minQuantity(), filters.maxQuantity());
    }

    static ChangeInstrumentTerms terms(final InstrumentTerms terms) {
        final ChangeInstrumentTerms command = new ChangeInstrumentTerms();
        terms.encode(command.fields());
        return command;
    }

    static ChangeInstrumentRules rules(final InstrumentRules rules) {
        final ChangeInstrumentRules command = new ChangeInstrumentRules();
        InstrumentRules.SETTINGS.encode(
            rules, command.fields().buffer(), ChangeInstrumentRulesEncoder.staticPriceEncodingOffset());
        return command;
    }

    static SetOrderLimits orderLimits(final ToIntFunction<KeyedSetting> values) {
        final int bits = values.applyAsInt(KeyedSetting.ORDER_LIMITS);
        return new SetOrderLimits().minimumsOnMarket((bits & OrderLimits.MINIMUMS_ON_MARKET) != 0)
            .minNotionalOnAmend((bits & OrderLimits.MIN_NOTIONAL_ON_AMEND) != 0)
            .closeBelowMinimums((bits & OrderLimits.CLOSE_BELOW_MINIMUMS) != 0)
            .feeWithinAmount((bits & OrderLimits.FEE_WITHIN_AMOUNT) != 0)
            .feeInReceivedAsset((bits & OrderLimits.FEE_IN_RECEIVED_ASSET) != 0)
            .maxIcebergParts(values.applyAsInt(KeyedSetting.MAX_ICEBERG_PARTS))
            .maxParkedOrders(values.applyAsInt(KeyedSetting.MAX_PARKED_ORDERS));
    }

    static DefineSession session(final Session session) {
        final int roles = session.roles();
        return new DefineSession().participant(session.firm()).window(session.window())
            .trader((roles & Role.TRADER) != 0).risk((roles & Role.RISK) != 0)
            .marketOps((roles & Role.MARKET_OPS) != 0).system((roles & Role.SYSTEM) != 0)
            .custody((roles & Role.CUSTODY) != 0).withdraw((roles & Role.WITHDRAW) != 0)
            .enrol((roles & Role.ENROL) != 0).prices((roles & Role.PRICES) != 0);
    }

    static ChangeSession settings(final SessionSettings settings) {
        final ChangeSession command = new ChangeSession().account(settings.account())
            .selfTradePrevention(settings.selfTrade()).throttle(settings.throttle(), settings.throttleNs());
        return switch (settings.onDisconnect()) {
            case CANCEL -> command.cancelOnDisconnect();
            case CANCEL_AFTER_GRACE -> command.cancelOnDisconnectAfter(settings.graceNs());
            default -> command.keepOnDisconnect();
        };
    }

    static DefineKey key(final ParticipantKey key) {
        return new DefineKey().participant(key.participant()).name(key.name()).proof(key.proof())
            .rights(Stream.of(KeyRight.values()).filter(key::has).toArray(KeyRight[]::new))
            .sessions(key.sessions().stream().mapToInt(Integer::intValue).toArray())
            .networks(key.networks()).expireTimeNs(key.expireTimeNs());
    }
}
