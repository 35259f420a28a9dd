package io.everbook.engine.rules.fast;

import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.engine.rules.CountRules;

class FastEngineCountRulesTest extends CountRules {
    @Override
    protected Exchange exchange(final Limits limits) {
        return Exchange.ofRestoredEngine(limits);
    }
}
