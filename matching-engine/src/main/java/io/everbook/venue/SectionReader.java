package io.everbook.venue;

import io.everbook.api.extension.InstrumentSection;
import io.everbook.protocol.Allocation;
import io.everbook.venue.Subject.Kind;
import io.everbook.venue.VenueState.Extension;
import io.everbook.venue.VenueState.Listing;
import io.everbook.venue.VenueState.Section;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Reads the section that an extension has under an instrument, and asks for that extension to be activated. */
final class SectionReader {
    private final Target target;

    SectionReader(final Target target) {
        this.target = target;
    }

    /** Reads an instrument's settings, which include the sections of the registered extensions. */
    Fields fields(final Value instrument, final List<String> settings) {
        final List<String> known =
            Stream.concat(settings.stream(), target.live.extensions.values().stream().map(Extension::key)).toList();
        for (final Value.Entry entry : instrument.mapping()) {
            entry.key().expect(!entry.value().isMapping()
                || known.stream().map(Notation::fold).anyMatch(Notation.fold(entry.key().text())::equals),
                "one of " + String.join(", ", known) + "; an extension's section needs its name in engine.extensions");
        }
        return new Fields(instrument, known.toArray(String[]::new));
    }

    /** A section that is left out keeps its values, because an instrument cannot leave its extension. */
    void read(final int instrument, final Fields fields) {
        final Listing listing = target.wanted.instruments.get(instrument);
        target.live.extensions.forEach((id, extension) -> {
            if (fields.has(extension.key())) {
                final Value given = fields.get(extension.key());
                final InstrumentSection code = given.checked(extension.code());
                final Section before = target.wanted.sections.put(
                    instrument, new Section(id, new SectionValues(listing.scale()).read(code.settings(), given)));
                given.require(before == null || before.extension() == id, "another extension owns the instrument");
                given.require(before != null || !code.clears() || !target.live.has(Kind.INSTRUMENT.of(instrument)),
                    "the instrument is already listed without this section; use another symbol, or remove it first");
                target.wanted.activeExtensions.add(id);
                target.declared.putIfAbsent(Kind.EXTENSION.of(id), given);
            }
        });
        if (target.wanted.sections.containsKey(instrument)) {
            check(instrument, listing, fields);
        }
    }

    private void check(final int instrument, final Listing listing, final Fields fields) {
        final Section section = target.wanted.sections.get(instrument);
        final Extension extension = target.live.extensions.get(section.extension());
        final Value where = fields.at(extension.key());
        final InstrumentSection code = where.checked(extension.code());
        where.require(listing.rules().quoteAsset() != 0, "the instrument needs a quote asset");
        if (code.clears()) {
            final String because = " for an instrument with the section '" + extension.key() + "'";
            fields.at("allocation").expect(listing.rules().allocation() == Allocation.FIFO, "fifo" + because);
            fields.at("min-price").expect(listing.filters().minPrice() > 0, "more than 0" + because);
            fields.at("lot").require(lotValue(listing) > 0, "one lot at the smallest unit of price must be worth a"
                + " whole number of units of the quote asset" + because + "; raise the lot, or lower price-decimals");
            if (target.live.sections.containsKey(instrument)) {
                final int decimals = listing.scale().decimals().quantity();
                Target.requireUnchanged(fields.at("lot"), "the lot",
                    Notation.decimal(target.live.instruments.get(instrument).filters().lotSize(), decimals),
                    Notation.decimal(listing.filters().lotSize(), decimals));
            }
        }
        where.checked(() -> {
            code.check(section.array(), listing.filters().lotSize(), lotValue(listing), listing.filters().maxPrice());
            final Section live = target.live.sections.get(instrument);
            final long[] values = code.resolve(section.array(), live == null ? null : live.array());
            final Section resolved = new Section(section.extension(), Arrays.stream(values).boxed().toList());
            target.wanted.sections.put(instrument, resolved);
            return resolved.command(code, live == null);
        });
        if (!fields.has(extension.key())) {
            target.notes.add(target.wanted.title(Kind.INSTRUMENT.of(instrument)) + " keeps its section '"
                + extension.key() + "', which is not in the file");
        }
    }

    private static long lotValue(final Listing listing) {
        final Scale scale = listing.scale();
        final BigInteger[] parts = BigInteger.valueOf(listing.filters().lotSize())
            .multiply(BigInteger.valueOf(Math.max(1, scale.quote().multiplier())))
            .divideAndRemainder(BigInteger.valueOf(Math.max(1, scale.quote().divisor())));
        return parts[1].signum() == 0 && parts[0].bitLength() < Long.SIZE ? parts[0].longValue() : 0;
    }
}
