package io.everbook.venue;

import io.everbook.api.Command;
import io.everbook.engine.session.Role;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/** One command of a plan, and the entry that needs it. */
record Step(Subject subject, Command<?> command) {
    /**
     * The order of an apply, with the roles of which the sender needs one. The commands of a stage have one type and
     * do not depend on each other. An asset is named before it is defined, so that an interrupted apply finds it.
     * Keys come late, because any dual control covers them.
     */
    enum Stage {
        REVOCATIONS(Role.SYSTEM),
        ACTIVATIONS(Role.MARKET_OPS | Role.SYSTEM),
        LIMITS(Role.SYSTEM),
        ASSET_NAMES(Role.MARKET_OPS | Role.SYSTEM),
        ASSETS(Role.MARKET_OPS | Role.SYSTEM),
        WITHDRAWAL_LIMITS(Role.SYSTEM),
        CALENDARS(Role.MARKET_OPS),
        CALENDAR_NAMES(Role.MARKET_OPS | Role.SYSTEM),
        HOLIDAYS(Role.MARKET_OPS),
        FIRMS(Role.SYSTEM),
        QUOTAS(Role.SYSTEM),
        ACCOUNTS(Role.SYSTEM),
        DRAFTS(Role.MARKET_OPS),
        FILTERS_BEFORE_TERMS(Role.MARKET_OPS),
        TERMS(Role.MARKET_OPS),
        NAMES(Role.MARKET_OPS | Role.SYSTEM),
        RULES(Role.MARKET_OPS),
        ORDER_LIMITS(Role.MARKET_OPS),
        SETTINGS(Role.MARKET_OPS),
        FEES(Role.MARKET_OPS),
        CALENDAR_ASSIGNMENTS(Role.MARKET_OPS),
        FILTERS_BEFORE_SECTIONS(Role.MARKET_OPS),
        SECTIONS(Role.MARKET_OPS | Role.SYSTEM),
        FILTERS(Role.MARKET_OPS),
        SESSIONS(Role.SYSTEM),
        SESSION_SETTINGS(Role.SYSTEM),
        CHANNELS(Role.SYSTEM),
        KEYS(Role.SYSTEM),
        REMOVALS(Role.MARKET_OPS);

        final int roles;

        Stage(final int roles) {
            this.roles = roles;
        }
    }

    /** Returns the encoded command, which identifies it from one plan to the next. */
    ByteBuffer content() {
        final byte[] bytes = new byte[Command.MAX_ENCODED_LENGTH];
        return ByteBuffer.wrap(Arrays.copyOf(bytes, command.encode(new UnsafeBuffer(bytes), 0, 0, 0, 0, 0)));
    }
}
