package io.everbook.gateway.upstream;

import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;

/** A command's decision that its submitter receives only when later records have completed it. */
interface HeldDecision {
    void onDecision(Decision later);

    boolean isFinished(ExchangeView exchange);

    /** Passes the completed decision to the submitter. */
    void respond();

    void abandon(String reason);
}
