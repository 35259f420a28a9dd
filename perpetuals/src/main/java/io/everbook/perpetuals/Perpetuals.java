package io.everbook.perpetuals;

import io.everbook.api.PolicyProvider;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.InstrumentSection;
import io.everbook.perpetuals.wire.Ids;

/**
 * Provides the extension for linear perpetual futures. Register it under {@link #NAME}, activate it with
 * {@code new ChangePolicy().extension(Perpetuals.NAME)}, and send it {@link PerpetualCommands}. It is thread-safe.
 */
public final class Perpetuals implements PolicyProvider, ExtensionFactory {
    /** The name under which the extension is registered and activated. */
    public static final String NAME = "PERPETUALS";
    /** The extension id. */
    public static final int ID = Ids.EXTENSION;
    /** The account of the insurance funds, which a Transfer fills. */
    public static final int FUND_ACCOUNT = Ids.FUND;
    /** The counter-account of realised profit. */
    public static final int CLEARING_ACCOUNT = Ids.CLEARING;
    /** The account that holds all funding pools. */
    public static final int POOL_ACCOUNT = Ids.POOLS;
    /** The account that holds all isolated wallets. */
    public static final int ISOLATED_ACCOUNT = Ids.ISOLATED;
    /** The tag of liquidation orders. */
    public static final int TAG_LIQUIDATION = Ids.LIQUIDATION;
    /** The tag of deleveraging trades. */
    public static final int TAG_DELEVERAGING = Ids.DELEVERAGING;
    /** The tag of final settlement trades. */
    public static final int TAG_FINAL_SETTLEMENT = Ids.FINAL_SETTLEMENT;

    /** Creates the provider, which has no state. */
    public Perpetuals() {
    }

    /**
     * Opens the state of a running extension for reading.
     *
     * @param extension the result of {@code engine.extensions().find(Perpetuals.ID)}, which may be null.
     * @return the view, or null if perpetuals are not active.
     */
    public static PerpetualsView view(final Extension extension) {
        return extension instanceof PerpetualsExtension perpetuals ? perpetuals.view() : null;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public ExtensionFactory extension() {
        return this;
    }

    @Override
    public InstrumentSection section() {
        return new PerpetualSection();
    }

    @Override
    public int id() {
        return ID;
    }

    @Override
    public Extension create(final ExtensionHost host) {
        return new PerpetualsExtension(host);
    }
}
