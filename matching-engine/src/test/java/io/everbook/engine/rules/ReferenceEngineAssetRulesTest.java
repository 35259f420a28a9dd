package io.everbook.engine.rules;

import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;

class ReferenceEngineAssetRulesTest extends AssetRules {
    @Override
    Exchange exchange(final Limits limits) {
        return Exchange.ofReference(limits);
    }
}
