package io.everbook.engine.rules.fast;

import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.engine.rules.ShareRules;

class FastEngineShareRulesTest extends ShareRules {
    @Override
    protected Exchange exchange(final Limits limits) {
        return Exchange.ofRestoredEngine(limits);
    }
}
