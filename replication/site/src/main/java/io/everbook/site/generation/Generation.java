package io.everbook.site.generation;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.protocol.GenerationStartedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A period with a fixed set of voting members, from one promotion or planned migration to the next. Each generation has
 * its own log, which starts empty after the last record of its predecessor. The journal spans all generations.
 *
 * @param number the generation's number, as defined by {@link Epoch}.
 * @param members a bit mask of site ids; the first generation takes its members from the configuration.
 * @param sequence of the last record before it.
 * @param isPlanned whether the members before handed over, so that nothing was lost.
 * @param isOutage whether instruments halt when it begins.
 * @param mandate the attribution of a promotion; a planned migration has it in the hand-over record.
 * @param origin the origin of the exchange, which each generation inherits. It is stored and announced with the
 *     generation, so that an empty site has it before its first record, and a build that does not know it refuses both.
 */
public record Generation(
    int number, int members, long sequence, long chain, boolean isPlanned, boolean isOutage, Attribution mandate,
    Origin origin) {
    /** The first generation, whose members are {@code cluster.members}. */
    public static final Generation FIRST = planned(0, 0, 0, 0);

    /** The file that stores the generation. */
    public static final String FILE = "generation";
    /** The file that records why the site no longer serves clients. */
    public static final String SUPERSEDED = "superseded";

    private static final Pattern FORM = Pattern.compile("number=(\\d{1,5})\\Rmembers=([01]{1,32})\\R"
        + "sequence=(\\d{1,18})\\Rchain=(\\p{XDigit}{1,16})\\Rplanned=(true|false)\\Routage=(true|false)\\R"
        + "person=(.*)\\Rreason=(.*)(?:\\Rorigin=(\\d{1,3}) (standalone|amongSites))?\\s*");

    /** Creates a generation that has yet to inherit an origin. */
    public Generation(
        final int number, final int members, final long sequence, final long chain, final boolean isPlanned,
        final boolean isOutage, final Attribution mandate) {
        this(number, members, sequence, chain, isPlanned, isOutage, mandate, Origin.CONFIGURED);
    }

    /** {@return a generation that starts with a planned migration} */
    public static Generation planned(final int number, final int members, final long sequence, final long chain) {
        return new Generation(number, members, sequence, chain, true, false, Attribution.NONE);
    }

    /** {@return the generation stored in a site's directory} */
    public static Generation read(final Path directory) {
        final Path file = directory.resolve(FILE);
        return Files.exists(file) ? parse(file.toString(), SyncedFile.read(file)) : FIRST;
    }

    /** Reads what {@link #render} wrote. */
    public static Generation parse(final String where, final String text) {
        final Matcher field = FORM.matcher(text);
        if (!field.matches()) {
            throw new EverbookException(where + " does not describe a generation; copy the file from a healthy site");
        }
        return new Generation(Integer.parseInt(field.group(1)), Integer.parseUnsignedInt(field.group(2), 2),
            Long.parseLong(field.group(3)), Long.parseUnsignedLong(field.group(4), 16),
            Boolean.parseBoolean(field.group(5)), Boolean.parseBoolean(field.group(6)),
            new Attribution(field.group(7), field.group(8)),
            field.group(9) == null ? Origin.CONFIGURED
                : new Origin(Integer.parseInt(field.group(9)), field.group(10).equals("standalone")));
    }

    /** {@return a copy with another origin} */
    public Generation with(final Origin other) {
        return new Generation(number, members, sequence, chain, isPlanned, isOutage, mandate, other);
    }

    /** {@return what has superseded the records in a site's directory; empty: nothing has} */
    public static String superseded(final Path directory) {
        return SyncedFile.read(directory.resolve(SUPERSEDED));
    }

    /** Permanently marks the directory as superseded, for the site and its readers. */
    public static void supersede(final Path directory, final String by) {
        SyncedFile.write(directory.resolve(SUPERSEDED), by + "\n");
    }

    /** Stores the generation in a site's directory. */
    public void write(final Path directory) {
        SyncedFile.write(directory.resolve(FILE), render());
    }

    /** {@return the generation as text, with one line per field} */
    public String render() {
        return "number=" + number + "\nmembers=" + Integer.toBinaryString(members) + "\nsequence=" + sequence
            + "\nchain=" + Long.toHexString(chain) + "\nplanned=" + isPlanned + "\noutage=" + isOutage
            + "\nperson=" + mandate.person() + "\nreason=" + mandate.reason() + "\n"
            + (origin.isConfigured() ? ""
            : "origin=" + origin.logicVersion() + (origin.isStandalone() ? " standalone\n" : " amongSites\n"));
    }

    /** {@return the site that began it} */
    public int founder() {
        return number % Epoch.SITES;
    }

    /** Whether the members of that generation handed over to this one. */
    public boolean isMoveFrom(final Generation before) {
        return isPlanned && number / Epoch.SITES == before.number / Epoch.SITES + 1;
    }

    /** {@return the command of its first record} */
    public DirectBuffer command(final int partition) {
        final UnsafeBuffer buffer =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + GenerationStartedEncoder.BLOCK_LENGTH]);
        new GenerationStartedEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .generation(number).members(members).planned(isPlanned ? 1 : 0).outage(isOutage ? 1 : 0)
            .person(mandate.person()).putText(mandate.text(), 0).header().partition(partition);
        return buffer;
    }
}
