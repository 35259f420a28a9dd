package io.everbook.engine.rules.reference;

import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.engine.rules.CountRules;

class ReferenceEngineCountRulesTest extends CountRules {
    @Override
    protected Exchange exchange(final Limits limits) {
        return Exchange.ofReference(limits);
    }
}
