package io.everbook.gateway.json;

import java.util.HashSet;
import java.util.Set;

/** The signed methods that a read-only key may call: those with a GET route, and those listed here. */
final class ReadOnlyMethods {
    private final Set<String> names = new HashSet<>(Set.of("session.logon", "userDataStream.subscribe.signature"));

    /** Notes a WebSocket method and its HTTP route, which may be null. */
    void add(final String name, final String route) {
        if (route != null && isQuery(route)) {
            names.add(name);
        }
    }

    /** Throws if an authenticated request's key may not call the method or route. */
    void check(final String name, final ApiRequest call) {
        ApiError.KEY_REJECTED.unless(
            !call.customer.isReadOnly() || isQuery(name) || names.contains(name), "This API key is read-only.");
    }

    private static boolean isQuery(final String route) {
        return route.startsWith("GET ");
    }
}
