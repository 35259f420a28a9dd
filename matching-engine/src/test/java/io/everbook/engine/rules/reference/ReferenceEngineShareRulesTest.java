package io.everbook.engine.rules.reference;

import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.engine.rules.ShareRules;

class ReferenceEngineShareRulesTest extends ShareRules {
    @Override
    protected Exchange exchange(final Limits limits) {
        return Exchange.ofReference(limits);
    }
}
