package io.everbook.engine.rules.reference;

import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.engine.rules.TieRules;

class ReferenceEngineTieRulesTest extends TieRules {
    @Override
    protected Exchange exchange(final Limits limits) {
        return Exchange.ofReference(limits);
    }
}
