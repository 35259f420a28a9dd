package io.everbook.site.generation;

import io.everbook.engine.EngineConfig;

/**
 * The settings with which an embedded exchange decided its first records, where a site's configuration cannot state
 * them. Every engine of the sites that continue such an exchange needs them, also to restore a snapshot, which counts
 * the logic version from the initial one.
 *
 * @param logicVersion the initial logic version, or 0 if the configuration applies.
 * @param isStandalone whether the records before the first change of generation were decided without sites.
 */
public record Origin(int logicVersion, boolean isStandalone) {
    /** The origin of an exchange that began with the settings of its sites. */
    public static final Origin CONFIGURED = new Origin(0, false);

    /** {@return the origin of a journal that was written with the recorded settings} */
    public static Origin of(final EngineConfig recorded, final EngineConfig configured) {
        return recorded.beginsStandalone() || recorded.logicVersion() != configured.logicVersion()
            ? new Origin(recorded.logicVersion(), recorded.beginsStandalone()) : CONFIGURED;
    }

    /** Whether a site's configuration needs no addition. */
    public boolean isConfigured() {
        return logicVersion == 0;
    }

    /** {@return the settings that reproduce the journal} */
    public EngineConfig applyTo(final EngineConfig configured) {
        final EngineConfig engine = isConfigured() ? configured : configured.beginningWith(logicVersion);
        return isStandalone ? engine.amongSitesAfterStandalone() : engine;
    }
}
