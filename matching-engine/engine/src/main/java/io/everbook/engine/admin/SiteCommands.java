package io.everbook.engine.admin;

import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import io.everbook.api.internal.Feature;
import io.everbook.api.internal.NamedFields;
import io.everbook.engine.book.Settings;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.DefinitionPublisher;
import io.everbook.engine.session.Operator;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.StateTransitions;
import io.everbook.protocol.ChangeLogicVersionDecoder;
import io.everbook.protocol.DiskReportDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SiteReportDecoder;

/** Handles the sites' reports of their capabilities, and the logic version change that depends on those reports. */
public final class SiteCommands {
    private final EngineState state;
    private final DefinitionPublisher publisher;
    private final StateTransitions transitions;
    private final SiteReportDecoder report = new SiteReportDecoder();
    private final DiskReportDecoder disk = new DiskReportDecoder();
    private final ChangeLogicVersionDecoder change = new ChangeLogicVersionDecoder();

    public SiteCommands(
        final EngineState state, final DefinitionPublisher publisher, final StateTransitions transitions) {
        this.transitions = transitions;
        this.state = state;
        this.publisher = publisher;
    }

    /** Whether the exchange has yet to choose its initial logic version: it has no command and lacks a report. */
    public static boolean isNew(final EngineState state) {
        return state.logicVersion() == 1 && !state.siteVersions().allKnow(1)
            && state.sessions().find(Operator.SESSION).lastCommandNumber() == 0;
    }

    /** Records a site's newest logic version and one of its policies. The sites compare the checksums themselves. */
    public void report(final IncomingCommand command) {
        report.wrap(command.buffer(), command.bodyOffset(), SiteReportDecoder.BLOCK_LENGTH, 1);
        final boolean wasNew = isNew(state);
        state.siteVersions().voting(report.members());
        state.siteVersions().put(report.member(), report.maxLogicVersion());
        if (state.policyFaults().areHandled()) {
            state.sitePolicies().put(report.member(), NamedFields.policyHash(report));
        }
        if (wasNew && state.siteVersions().allKnow(Feature.INITIAL_VERSION.since())) {
            start(NamedFields.initialLogicVersion(report));
        }
    }

    /** Records whether a member is short of disk space (DSK-1). */
    public void reportDisk(final IncomingCommand command) {
        disk.wrap(command.buffer(), command.bodyOffset(), DiskReportDecoder.BLOCK_LENGTH, command.version());
        state.siteVersions().disks().put(disk.member(), disk.missingBytes() > 0, disk.members());
    }

    /**
     * Raises the logic version if all members support it. Throws on a site that reported support but now runs an older
     * build.
     */
    public Reason changeLogicVersion(final IncomingCommand command) {
        change.wrap(command.buffer(), command.bodyOffset(), ChangeLogicVersionDecoder.BLOCK_LENGTH, 1);
        final int version = change.logicVersion();
        if (state.has(Feature.INITIAL_VERSION) && version > 1 && version <= state.logicVersion()) {
            // Programs that set up a new cluster request every version in turn.
            publisher.logicVersionChanged(command, state.logicVersion());
            return Reason.NONE;
        }
        if (version != state.logicVersion() + 1) {
            return Reason.INVALID_FIELD;
        }
        if (!state.siteVersions().allKnow(version)) {
            return Reason.LOGIC_VERSION_UNSUPPORTED;
        }
        requireKnown(version);
        state.logicVersion(version);
        if (version == Feature.BOUNDED_AUCTIONS.since()) {
            transitions.boundOldAuctions();
        }
        for (int slot = 0; version == Feature.ACCOUNT_SHARES.since() && slot < state.instruments().count(); slot++) {
            if (Settings.isUnlimited(state.instruments().at(slot))) {
                state.settings().initialise(state.instruments().at(slot), version);
            }
        }
        publisher.logicVersionChanged(command, version);
        return Reason.NONE;
    }

    /** The signal tells readers that run no engine, and makes an older build's checksum differ at this record. */
    private void start(final int requested) {
        int version = requested;
        for (int i = 0; i < state.siteVersions().count(); i++) {
            version = Math.min(version, state.siteVersions().versionAt(i));
        }
        if (version > 1) {
            requireKnown(version);
            state.logicVersion(version);
            publisher.initialLogicVersion(version);
        }
    }

    private void requireKnown(final int version) {
        if (version > state.maxLogicVersion()) {
            throw new EverbookException(Category.FATAL, "the log changes to logic version " + version + " at sequence "
                + state.sequence() + ", but this build supports versions up to " + state.maxLogicVersion()
                + ": nothing was applied; start the site with a build that supports it");
        }
    }
}
