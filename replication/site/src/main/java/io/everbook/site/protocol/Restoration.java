package io.everbook.site.protocol;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.client.history.Lineage;
import io.everbook.engine.OutageView;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.Generation;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Founds the generation that continues a backup. It leaves the files of a site that was stopped just after a forced
 * promotion, so {@link SiteProtocol} needs no rule for a restore.
 *
 * @param site   the restored site, which becomes the only member.
 * @param end    the last restored record.
 * @param own    the histories that the restored branch has stored. Another branch may use the same generation numbers.
 * @param others the histories of the other branches and of earlier restores, which may repeat those.
 */
public record Restoration(int site, JournalEnd end, List<History> own, List<History> others) {
    /** How many changes of generation a backup may have missed without a number being used twice. */
    public static final int MISSED_GENERATIONS = 8;

    /** The highest generation that a client may have seen, if the operator does not know better. */
    public int highestPossible() {
        return highestKnown() + MISSED_GENERATIONS * Epoch.SITES;
    }

    /**
     * Returns the new history. It replaces every known generation that began after the last restored record.
     *
     * @param after a generation that the new one must exceed, besides those that are known.
     */
    public History next(final int after, final OutageView engine, final Attribution mandate, final long wallNs) {
        final int number = Epoch.generationAfter(Math.max(after, highestKnown()), site);
        if (site >= Epoch.SITES) {
            throw new EverbookException("site.member is " + site + "; expected at most " + (Epoch.SITES - 1)
                + " for the site that is restored");
        }
        if (number > Epoch.GENERATION_MAX) {
            throw new EverbookException("the restored generation would be " + number + "; expected at most "
                + Epoch.GENERATION_MAX + ". Name the highest generation that was in service with --after-generation");
        }
        final Generation generation = new Generation(
            number, SiteIds.bit(site), end.sequence(), end.checksum(), false, engine.isInForce(), mandate);
        final List<Lineage.Link> links = known().flatMap(each -> each.lineage().links().stream()).toList();
        final Lineage.Link link = new Lineage.Link(number, end.sequence(), end.checksum(),
            links.stream().mapToLong(Lineage.Link::promotedNs).reduce(wallNs, Math::max) + 1, false, false);
        final long exchange = known().mapToLong(each -> each.lineage().exchangeId()).filter(id -> id != 0)
            .findFirst().orElse(0);
        final List<Lineage.Link> ancestors = ancestors();
        return new History(generation, ancestors.isEmpty() ? new Lineage(exchange, List.of(link))
            : new Lineage(exchange, ancestors).extend(link, links));
    }

    /** Writes the history and the promotion report, and returns the name of the report's file. */
    public static String write(final History next, final OutageView engine, final BiConsumer<String, String> files) {
        final Generation generation = next.generation();
        final StringBuilder report = new StringBuilder("generation=" + next.number() + "\nreceived="
            + Instant.EPOCH.plusNanos(next.lineage().head().promotedNs()) + "\nreason=" + generation.mandate().reason()
            + "\nplanned=false\nrestored=true\noutage=" + generation.isOutage() + "\nlastSequence="
            + generation.sequence() + "\n");
        engine.sessions().forEach(each ->
            report.append("session." + each.session() + "=" + Takeover.describe(each, each.lastCommand()) + "\n"));
        files.accept(Takeover.reportName(next.number()), report.toString());
        next.write(files);
        return Takeover.reportName(next.number());
    }

    /**
     * Returns the number under which the restored site stores its configured sites, if the old ones had a numbered
     * list. A survivor would otherwise impose that list. The generation leaves room for lists that the backup missed.
     */
    public static int listNumber(final int stored, final History next) {
        return stored + next.number();
    }

    private Stream<History> known() {
        return Stream.concat(own.stream(), others.stream());
    }

    private int highestKnown() {
        return known().mapToInt(History::number).reduce(end.generation(), Math::max);
    }

    /** The lineage up to the last record's generation. It is empty if no stored history reaches back that far. */
    private List<Lineage.Link> ancestors() {
        return own.stream().filter(each -> each.lineage().kept(end.generation()) != null)
            .min(Comparator.comparingInt(History::number)).stream().flatMap(each -> each.lineage().links().stream())
            .filter(link -> link.generation() <= end.generation()).toList();
    }
}
