package io.everbook.gateway.proxy;

import io.everbook.api.EverbookException;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The origins whose pages may read the JSON API's responses. Netty's CorsHandler is not used, because it would respond
 * to a preflight request ahead of earlier requests on the connection. Immutable.
 */
public final class Cors {
    private static final String ANY = "*";
    private static final Pattern ORIGIN =
        Pattern.compile("\\*|[a-z][a-z0-9+.-]*://([a-z0-9._-]+|\\[[0-9a-f:]+])(:\\d{1,5})?");
    private static final int MAX_AGE_S = 7_200;

    private final List<String> origins;

    /** Takes origins, or an asterisk for all. */
    public Cors(final List<String> origins) {
        this.origins = origins.stream().map(Cors::asBrowsersSend).toList();
    }

    private static String asBrowsersSend(final String text) {
        final String origin = text.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
        if (!ORIGIN.matcher(origin).matches()) {
            throw new EverbookException("gateway settings: json.corsOrigins has '" + text
                + "'; expected * or an origin without a path, such as https://www.example.com");
        }
        return origin.replaceFirst("^(https://.*):443$", "$1").replaceFirst("^(http://.*):80$", "$1");
    }

    /** {@return whether the origin, which may be null, is allowed} */
    public boolean allows(final String origin) {
        return origin != null && (origins.contains(origin) || origins.contains(ANY));
    }

    /** Adds the headers of a response to a request with that origin, which may be null. */
    public void addHeaders(final String origin, final boolean isPreflight, final HttpHeaders response) {
        if (!origins.isEmpty()) {
            response.set(HttpHeaderNames.VARY, "Origin");
        }
        if (!allows(origin)) {
            return;
        }
        response.set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origins.contains(ANY) ? ANY : origin);
        if (isPreflight) {
            response.set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_METHODS, "GET, POST, PUT, DELETE")
                .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_HEADERS, "X-MBX-APIKEY, X-MBX-TIME-UNIT, Content-Type")
                .setInt(HttpHeaderNames.ACCESS_CONTROL_MAX_AGE, MAX_AGE_S);
        } else {
            response.set(HttpHeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS,
                "X-MBX-USED-WEIGHT-1M, X-MBX-ORDER-COUNT-10S, Retry-After");
        }
    }
}
