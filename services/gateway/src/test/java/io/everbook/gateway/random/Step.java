package io.everbook.gateway.random;

import io.everbook.gateway.sandbox.SandboxMarket;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * One step of a random case: a trader's request, or an action of the operator. A value {@code @name} stands for the id
 * of the order with that client id, so that a case stays meaningful when steps are removed.
 *
 * @param type a FIX MsgType, a JSON method, or the operator's action.
 * @param text the fields, as {@code key=value} between bars.
 */
record Step(int session, String type, String text) {
    private static final long UNKNOWN_ID = 999_999;

    static Step operator(final String action, final String text) {
        return new Step(SandboxMarket.OPERATOR, action, text);
    }

    Fields fields() {
        return Fields.parse(text);
    }

    /** An order that has not been reported yet gets an id that no order has. */
    Step withOrderIds(final Map<String, Long> idsByName) {
        return new Step(session, type, Pattern.compile("@([^|]+)").matcher(text)
            .replaceAll(name -> idsByName.getOrDefault(name.group(1), UNKNOWN_ID).toString()));
    }

    @Override
    public String toString() {
        return session + " " + type + " " + text;
    }
}
