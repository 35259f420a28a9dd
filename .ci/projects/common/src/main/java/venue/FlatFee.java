package venue;

import io.everbook.api.FeePolicy;
import io.everbook.api.PolicyProvider;

/** Charges 5 units for an order that trades. */
public final class FlatFee implements PolicyProvider {
    @Override
    public String name() {
        return "FLAT";
    }

    @Override
    public FeePolicy fees() {
        return (rate, notional) -> notional == 0 ? 0 : 5;
    }
}
