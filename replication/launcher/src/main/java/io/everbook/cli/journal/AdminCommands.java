package io.everbook.cli.journal;

import io.everbook.api.EverbookException;
import io.everbook.engine.command.Templates;
import io.everbook.protocol.ExplainDecoder;

import java.util.Map;

/**
 * The commands of the schema that administer, by name.
 */
public final class AdminCommands {
    private static final Map<Integer, String> NAMES = Schema.load().commands(
        template -> Templates.administers(template) && template != ExplainDecoder.TEMPLATE_ID);

    private AdminCommands() {
    }

    /**
     * Finds one.
     *
     * @param name in any case.
     * @return its template.
     * @throws EverbookException naming all, if it is none of them.
     */
    public static int template(final String name) {
        return NAMES.keySet().stream().filter(template -> name(template).equalsIgnoreCase(name)).findFirst()
            .orElseThrow(() -> new EverbookException("'" + name + "' is not an admin command; expected one of "
                + NAMES.values()));
    }

    /**
     * Names one.
     *
     * @param template of the schema.
     * @return its name; its number if this build doesn't know it.
     */
    public static String name(final int template) {
        return NAMES.getOrDefault(template, Integer.toString(template));
    }
}
