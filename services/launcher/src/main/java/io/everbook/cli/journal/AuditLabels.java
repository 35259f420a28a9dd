package io.everbook.cli.journal;

import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.InstrumentDecimals;
import io.everbook.cli.support.RequestIds;
import io.everbook.cli.support.VenueNames;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.logging.Log;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.wire.CommandType;
import io.everbook.protocol.NameChangedDecoder;
import io.everbook.protocol.NameKind;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Explains the ids and amounts of admin commands, with the names and decimals that were in force at the time. */
final class AuditLabels {
    private static final Map<String, NameKind> KINDS = Map.of("instrument", NameKind.INSTRUMENT,
        "participant", NameKind.PARTICIPANT, "calendar", NameKind.CALENDAR,
        "account", NameKind.ACCOUNT, "fromAccount", NameKind.ACCOUNT, "toAccount", NameKind.ACCOUNT,
        "asset", NameKind.ASSET, "baseAsset", NameKind.ASSET, "quoteAsset", NameKind.ASSET);

    private final VenueNames names = new VenueNames();
    private final Map<Integer, Integer> assets = new HashMap<>();
    private final Map<Integer, InstrumentDecimals> instruments = new HashMap<>();

    /** Starts from the oldest usable snapshot if retention has deleted records. Without one, old names are unknown. */
    AuditLabels(final Path journal, final JournalReader reader) {
        if (reader.firstSequence() > 1) {
            try (History history = new History(journal.toAbsolutePath().normalize(), new EngineSettings())) {
                learn(history.engineAt(history.first() - 1));
            } catch (final EverbookException | OutOfMemoryError ex) {
                Log.of(AuditLabels.class).warn("names from before sequence " + reader.firstSequence()
                    + " are unknown: " + ex.getMessage());
            }
        }
    }

    /** Reads the whole journal, and returns every instrument that has had a symbol. */
    static Set<Integer> instrumentsNamed(final String symbol, final Path journal, final JournalReader reader) {
        final Set<Integer> ids = new HashSet<>();
        new AuditLabels(journal, reader).names.named(NameKind.INSTRUMENT, symbol).ifPresent(ids::add);
        final EventListener listener = new EventListener() {
            @Override
            public void onNameChanged(final NameChangedDecoder event) {
                if (event.kind() == NameKind.INSTRUMENT && VenueNames.isSame(event.kind(), event.name(), symbol)) {
                    ids.add(event.id());
                }
            }
        };
        final EventDispatcher dispatcher = new EventDispatcher();
        final RecordView record = new RecordView();
        final long last = reader.lastSequence();
        reader.seek(Math.max(1, reader.firstSequence()));
        while (reader.nextSequence() <= last && reader.next(record)) {
            dispatcher.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), listener);
        }
        return ids;
    }

    private void learn(final MatchingEngine engine) {
        names.addAll(engine.venue());
        engine.venue().instruments().forEach(listing -> instruments.put(listing.id(), listing.decimals()));
        IntStream.of(engine.money().assets()).forEach(id -> assets.put(id, Math.max(0, engine.money().decimals(id))));
    }

    /** Call it after the record has been explained, so that a removal still shows the name. */
    void learn(final DecodedRecord record) {
        final DecodedMessage command = record.command();
        for (final DecodedMessage event : record.events()) {
            if ("NameChanged".equals(event.name())) {
                names.put(NameKind.valueOf(event.field("kind").toString()), integer(event, "id"),
                    Objects.toString(event.field("name"), ""));
            } else if ("CommandAccepted".equals(event.name()) && "DefineAsset".equals(command.name())) {
                assets.put(integer(command, "asset"), integer(command, "decimals"));
            } else if ("InstrumentTermsChanged".equals(event.name())) {
                instruments.put(integer(event, "instrument"), InstrumentDecimals.of(
                    integer(event, "terms.baseDecimals"), (Long) event.field("terms.baseMultiplier"),
                    (Long) event.field("terms.baseDivisor"), integer(event, "terms.quoteDecimals"),
                    (Long) event.field("terms.quoteMultiplier"), (Long) event.field("terms.quoteDivisor")));
            }
        }
    }

    /** Returns a name or a decimal for each field that has one. */
    Map<String, String> of(final DecodedMessage command) {
        final Map<String, String> labels = new LinkedHashMap<>();
        command.forEach((path, value) -> {
            final String label = value instanceof Long number ? label(command, path, number) : null;
            if (label != null) {
                labels.put(path.replace("header.", ""), label);
            }
        });
        if (command.field("requestId.high") instanceof Long high
            && command.field("requestId.low") instanceof Long low) {
            labels.put("requestId.low", RequestIds.text(new UUID(high, low)));
        }
        return labels;
    }

    private String label(final DecodedMessage command, final String path, final long value) {
        final String field = path.substring(path.indexOf('.') + 1);
        if ("commandType".equals(path) && integer(command, "extension") == Perpetuals.ID) {
            return Stream.of(CommandType.values()).filter(type -> type.code() == value).map(Enum::name).findFirst()
                .orElse(null);
        }
        if (KINDS.containsKey(field)) {
            return names.of(KINDS.get(field), (int) value).name();
        }
        final InstrumentDecimals scale =
            instruments.getOrDefault(integer(command, "header.instrument"), InstrumentDecimals.WHOLE);
        final int places = switch (path) {
            case "amount", "dailyLimit" -> assets.getOrDefault(integer(command, "asset"), 0);
            case "terms.amount", "terms.fee" -> assets.getOrDefault(integer(command, "terms.asset"), 0);
            case "price", "tickSize", "minPrice", "maxPrice", "staticPrice" -> scale.price();
            case "lotSize", "minQuantity", "maxQuantity", "minAllocation" -> scale.quantity();
            default -> 0;
        };
        return places == 0 || value == 0 ? null : VenueNames.decimal(value, places);
    }

    private static int integer(final DecodedMessage message, final String path) {
        return message.field(path) instanceof Long number ? number.intValue() : 0;
    }
}
