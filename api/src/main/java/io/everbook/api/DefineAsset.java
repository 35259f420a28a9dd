package io.everbook.api;

import io.everbook.protocol.CommandHeaderEncoder;
import io.everbook.protocol.DefineAssetEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * Fixes the decimals of an asset permanently (AST-1). The command is optional: an asset that is not defined takes its
 * decimals from the first instrument whose scale names them.
 *
 * <p>The response is CommandAccepted or CommandRejected. The command requires logic version 7 and the MARKET_OPS or
 * SYSTEM role.
 */
public final class DefineAsset extends Command<DefineAsset> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final DefineAssetEncoder encoder = new DefineAssetEncoder();
    private int asset;
    private int decimals;

    /**
     * Creates the command with every field at its default.
     */
    public DefineAsset() {
    }

    /**
     * Sets the asset.
     *
     * @param asset the asset id, above 0.
     * @return this.
     */
    public DefineAsset asset(final int asset) {
        this.asset = asset;
        return this;
    }

    /**
     * Sets the unit in which balances are counted.
     *
     * @param decimals 0 to 30; 8 for satoshi.
     * @return this.
     */
    public DefineAsset decimals(final int decimals) {
        this.decimals = decimals;
        return this;
    }

    @Override
    public int templateId() {
        return DefineAssetEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return DefineAssetEncoder.BLOCK_LENGTH;
    }

    @Override
    CommandHeaderEncoder encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader).asset(asset).decimals(decimals);
        return encoder.header();
    }

    @Override
    DefineAsset self() {
        return this;
    }
}
