package io.everbook.api.extension;

/**
 * Creates one version of an extension. Any thread may call it. Versions have the same id and are registered under
 * different names. Activating another version keeps the tables, timers, instruments and accounts (rule EXT-1).
 */
public interface ExtensionFactory {
    /** {@return the id that the extension's commands and events carry, from 100 to 65,534; lower ids are Everbook's} */
    int id();

    /**
     * Creates an instance, at activation and after each restore from a snapshot. It may open tables but not change
     * them.
     *
     * @param host the engine that the instance belongs to.
     * @return a new instance.
     */
    Extension create(ExtensionHost host);

    /** {@return the extension's section in venue files, or null if it has none} */
    default InstrumentSection section() {
        return null;
    }
}
