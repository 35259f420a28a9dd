package io.everbook.api.extension;

import java.util.List;
import java.util.function.ObjLongConsumer;

/**
 * Gives an extension a section under each instrument of a venue file. Everbook parses, compares and exports the
 * values, which are passed in the order of {@link #settings()}. An implementation must be stateless. The methods
 * that receive the extension run on the engine's thread between commands, and can only read.
 */
public interface InstrumentSection {
    /** The maximum number of values of one instrument. */
    int MAX_VALUES = 1_024;

    /** {@return the key of the section, such as {@code perpetual}} */
    String name();

    /** {@return the settings in the section} */
    List<Setting> settings();

    /** {@return whether the extension {@linkplain ExtensionHost#own clears} its instruments} */
    boolean clears();

    /**
     * Reads the values in force. After a command, they must equal those given to {@link #encode}.
     *
     * @param extension the running instance.
     * @param instrument an instrument that it owns.
     * @return the values, or null if there are none.
     */
    long[] values(Extension extension, int instrument);

    /**
     * {@return the type of the administrative command that puts an instrument's values in force}
     *
     * @param isNew whether the extension has yet to own the instrument.
     */
    int commandType(boolean isNew);

    /**
     * {@return the values of that command, of which there can be 56}
     *
     * @param values the section's values, which {@link #check} has accepted.
     */
    default long[] encode(final long[] values) {
        return values;
    }

    /**
     * Checks that values fit together, so that a plan fails before an apply has changed anything.
     *
     * @param values the values, each within its range.
     * @param lotSize the instrument's {@link Listing#lotSize()}.
     * @param lotValue its {@link Listing#lotValue()}.
     * @param maxPrice its {@link Listing#maxPrice()}.
     * @throws io.everbook.api.EverbookException with a message for the author of the file.
     */
    default void check(final long[] values, final long lotSize, final long lotValue, final long maxPrice) {
    }

    /**
     * Decides which values a file asks for, where that depends on the values in force.
     *
     * @param values the values in the file, which {@link #check} has accepted.
     * @param current the values in force, or null for a new instrument.
     * @return the values to put in force.
     * @throws io.everbook.api.EverbookException with a message for the author of the file.
     */
    default long[] resolve(final long[] values, final long[] current) {
        return values;
    }

    /**
     * Reports the current state to an operator.
     *
     * @param extension the running instance.
     * @param instrument an instrument that it owns.
     * @param account an existing account whose state in that instrument is wanted, or 0 for the instrument's own.
     * @param out receives numbers with their names.
     */
    default void status(
        final Extension extension, final int instrument, final int account, final ObjLongConsumer<String> out) {
    }
}
