package io.everbook.engine.rules.reference;

import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.engine.rules.StopRules;

class ReferenceEngineStopRulesTest extends StopRules {
    @Override
    protected Exchange exchange(final Limits limits) {
        return Exchange.ofReference(limits);
    }
}
