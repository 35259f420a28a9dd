package io.everbook.cli.journal;

import io.everbook.api.EverbookException;
import io.everbook.engine.command.Templates;
import io.everbook.engine.session.Role;
import io.everbook.protocol.ExplainDecoder;
import io.everbook.protocol.QueryChannelDecoder;

import java.util.Map;

/** Maps the names of the schema's admin commands to their template ids and back. */
public final class AdminCommands {
    private static final Map<Integer, String> NAMES = Schema.load().commands(
        template -> isAdministrative(template) && template != ExplainDecoder.TEMPLATE_ID
            || Templates.targetsOrders(template));

    private AdminCommands() {
    }

    /** Excludes a wallet service's routine commands, which no person sends and dual control does not hold. */
    static boolean isAdministrative(final int template) {
        return Templates.administers(template) && Templates.roles(template) != Role.CUSTODY
            && template != QueryChannelDecoder.TEMPLATE_ID;
    }

    /**
     * Looks up an admin command.
     *
     * @param name the command's name, ignoring case.
     * @throws EverbookException if the name is unknown; the message lists the valid names.
     */
    public static int template(final String name) {
        return NAMES.keySet().stream().filter(template -> name(template).equalsIgnoreCase(name)).findFirst()
            .orElseThrow(() -> new EverbookException("'" + name + "' is not an admin command; expected one of "
                + NAMES.values()));
    }

    /**
     * Returns the name of an admin command.
     *
     * @return the name, or the id as text if this build does not know it.
     */
    public static String name(final int template) {
        return NAMES.getOrDefault(template, Integer.toString(template));
    }
}
