package io.everbook.engine.rules;

import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;

class FastEngineSizeRulesTest extends SizeRules {
    @Override
    Exchange exchange(final Limits limits) {
        return Exchange.ofRestoredEngine(limits);
    }
}
