package io.everbook.feed;

import io.everbook.protocol.FeedAssetDecoder;

/**
 * The public data of an asset. It is immutable.
 *
 * @param id the asset id.
 * @param name its name, or an empty string if it has none.
 * @param decimals the decimals of its unit, or -1 if DefineAsset has not set them.
 */
public record AssetFacts(int id, String name, int decimals) {
    static AssetFacts of(final FeedAssetDecoder message) {
        return new AssetFacts(message.asset(), message.name(), message.decimals());
    }

    static AssetFacts unknown(final int id) {
        return new AssetFacts(id, "", -1);
    }
}
