package io.everbook.site.protocol;

import io.everbook.api.EverbookException;
import io.everbook.client.history.Lineage;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.Origin;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A generation with its ancestry, as a site stores it and announces it. Immutable. */
public record History(Generation generation, Lineage lineage) {
    /** The history of a new exchange. */
    public static final History FIRST = new History(Generation.FIRST, Lineage.FIRST);

    static final String FILE = "history";

    private static final Pattern FORM = Pattern.compile("(?s)exchange=(\\p{XDigit}{1,16})\\R"
        + "((?:link=\\d{1,5} \\d{1,18} \\p{XDigit}{1,16} \\d{1,19} \\w+ \\w+\\R)+)(.*)");

    /** The history of a generation that an older build has stored or announced. */
    public static History withoutAncestors(final Generation generation) {
        return new History(generation, Lineage.withoutAncestors(link(generation, 0)));
    }

    /** An older build keeps only the file {@code generation}, and may have run in this directory more recently. */
    static History read(final Ports.Disk disk, final String directory) {
        return read(disk::read, directory);
    }

    /** Reads the history from copies of a site's files. The text of a missing file is empty. */
    public static History read(final UnaryOperator<String> files, final String directory) {
        final String text = files.apply(FILE);
        final History stored = text.isEmpty() ? FIRST : parse(directory + "/" + FILE, text);
        final String plain = files.apply(Generation.FILE);
        final Generation generation =
            plain.isEmpty() ? Generation.FIRST : Generation.parse(directory + "/" + Generation.FILE, plain);
        return generation.number() <= stored.number() ? stored
            : withoutAncestors(generation).withExchangeId(stored.lineage.exchangeId());
    }

    /** The generation's number. */
    public int number() {
        return generation.number();
    }

    /** Whether this generation follows directly from the other by a planned migration. */
    public boolean isMoveFrom(final History before) {
        return generation.isMoveFrom(before.generation)
            && before.lineage.relationTo(lineage) == Lineage.Relation.OLDER;
    }

    /** A copy for a restore, which takes the origin from the engine settings in the backup. */
    public History with(final Origin origin) {
        return new History(generation.with(origin), lineage);
    }

    History withExchangeId(final long id) {
        return new History(generation, lineage.withExchangeId(id));
    }

    History extend(final Generation next, final long promotedNs, final List<Lineage.Link> replaced) {
        return new History(next.with(generation.origin()), lineage.extend(link(next, promotedNs), replaced));
    }

    /**
     * Whether this history can contain a journal that was written under another lineage. The checksum of an earlier
     * record is not known here; the source of a feed compares it.
     */
    boolean contains(final JournalEnd end, final Lineage writtenUnder) {
        final Lineage.Link link = writtenUnder.kept(end.generation());
        final boolean isKept = link != null ? lineage.keeps(link)
            : lineage.kept(end.generation()) != null || end.generation() > number();
        final Lineage.Link next = lineage.after(end.generation());
        return end.sequence() == 0 || (isKept || lineage.hasForgotten(end.generation()))
            && (next == null || end.sequence() < next.sequence()
                || end.sequence() == next.sequence() && end.checksum() == next.checksum());
    }

    /** The content of the file {@code history}. */
    public String render() {
        final StringBuilder text = new StringBuilder("exchange=" + Long.toHexString(lineage.exchangeId()) + "\n");
        lineage.links().forEach(link -> text.append("link=" + link.generation() + " " + link.sequence() + " "
            + Long.toHexString(link.checksum()) + " " + link.promotedNs()
            + (link.isPlanned() ? " planned" : " promoted") + (link.isAbandoned() ? " abandoned\n" : " kept\n")));
        return text + generation.render();
    }

    void write(final Ports.Disk disk) {
        write(disk::write);
    }

    void write(final BiConsumer<String, String> files) {
        files.accept(FILE, render());
        if (number() > 0) {
            files.accept(Generation.FILE, generation.render());
        }
    }

    /** Reads what {@link #render} wrote. */
    public static History parse(final String file, final String text) {
        final Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new EverbookException(file + " is damaged; copy the file from a healthy site of this generation");
        }
        final List<Lineage.Link> links = parts.group(2).lines().map(line -> line.split("[= ]"))
            .map(word -> new Lineage.Link(Integer.parseInt(word[1]), Long.parseLong(word[2]),
                Long.parseUnsignedLong(word[3], 16), Long.parseUnsignedLong(word[4]), word[5].equals("planned"),
                word[6].equals("abandoned"))).toList();
        return new History(
            Generation.parse(file, parts.group(3)), new Lineage(Long.parseUnsignedLong(parts.group(1), 16), links));
    }

    private static Lineage.Link link(final Generation of, final long promotedNs) {
        return new Lineage.Link(of.number(), of.sequence(), of.chain(), promotedNs, of.isPlanned(), false);
    }
}
