package io.everbook.engine.rules.fast;

import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.engine.rules.SelfTradeRules;

class FastEngineSelfTradeRulesTest extends SelfTradeRules {
    @Override
    protected Exchange exchange(final Limits limits) {
        return Exchange.ofFastEngine(limits);
    }
}
