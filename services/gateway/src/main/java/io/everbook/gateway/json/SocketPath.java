package io.everbook.gateway.json;

import io.netty.handler.codec.http.QueryStringDecoder;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the address of a WebSocket asks for.
 *
 * @param isApi      whether it is the request API and not a connection for streams.
 * @param isFutures  whether a pair's name means its perpetual. Binance tells this by the host, a gateway by the path.
 * @param isCombined whether events are wrapped with the name of their stream.
 * @param names      the market streams in the address.
 * @param listenKeys the listen keys in the address.
 */
record SocketPath(boolean isApi, boolean isFutures, boolean isCombined, List<String> names, List<String> listenKeys) {
    static final String FUTURES_PREFIX = "fapi.";

    private static final int LISTEN_KEY_LENGTH_MIN = 16;
    private static final String FUTURES_API = "/ws-fapi/v1";
    private static final Pattern OF_STREAMS =
        Pattern.compile("((?:/fapi)?(?:/public|/market|/private)?)/(?:(stream)|ws(/.*)?)");

    static SocketPath of(final QueryStringDecoder uri) {
        if ("/ws-api/v3".equals(uri.path()) || FUTURES_API.equals(uri.path())) {
            return new SocketPath(true, FUTURES_API.equals(uri.path()), false, List.of(), List.of());
        }
        final Matcher parts = OF_STREAMS.matcher(uri.path());
        ApiError.UNSUPPORTED.unless(parts.matches(),
            "WebSockets are at /ws, /stream and /ws-api/v3, and for futures at /fapi/ws, /fapi/stream and "
                + FUTURES_API + ".");
        final boolean isCombined = parts.group(2) != null;
        final String named = isCombined ? String.join("/", uri.parameters().getOrDefault("streams", List.of()))
            : Objects.requireNonNullElse(parts.group(3), "");
        // URL decoding has turned the plus sign of a time zone into a space. ccxt numbers its connections in the path.
        final List<String> names = List.of(named.replace(' ', '+').split("/"));
        return new SocketPath(false, !parts.group(1).isEmpty(), isCombined,
            names.stream().filter(SocketPath::isMarketStream).toList(),
            Stream.concat(names.stream().filter(SocketPath::isListenKey),
                uri.parameters().getOrDefault("listenKey", List.of()).stream()).toList());
    }

    /** Returns the handler's name for a method of the request API. A futures client must not reach a spot method. */
    String method(final String given) {
        final String method = given.startsWith("v3/") ? given.substring("v3/".length()) : given;
        return isFutures && !method.startsWith("session.") ? FUTURES_PREFIX + method : method;
    }

    static boolean isListenKey(final String name) {
        return !isMarketStream(name) && name.length() >= LISTEN_KEY_LENGTH_MIN;
    }

    static boolean isMarketStream(final String name) {
        return name.contains("@") || name.startsWith("!");
    }
}
