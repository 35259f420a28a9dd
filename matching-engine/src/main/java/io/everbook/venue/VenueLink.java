package io.everbook.venue;

import io.everbook.api.Command;
import io.everbook.api.PolicyProvider;
import io.everbook.api.PolicyProviders;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.internal.Internal;
import io.everbook.protocol.PolicyKind;
import io.everbook.protocol.Reason;

import java.util.List;

/**
 * The access that {@link Venue} needs to an exchange. Its methods block.
 *
 * @hidden
 */
@Internal
public interface VenueLink {
    /** {@return every page of definitions, from a state that includes every command sent before} */
    List<byte[]> pages();

    /**
     * {@return the code of an extension that the exchange has registered}
     *
     * @param name the extension's name.
     */
    default ExtensionFactory extension(final String name) {
        return PolicyProviders.find(PolicyKind.EXTENSION, name, PolicyProvider::extension);
    }

    /** {@return the session that sends the commands} */
    int session();

    /**
     * Sends commands without waiting in between.
     *
     * @param commands the commands.
     * @return their outcomes, in the same order.
     */
    List<Reason> send(List<Command<?>> commands);
}
