package io.everbook.testkit.verify.alerts;

import io.everbook.console.Console;
import io.everbook.console.ConsoleConfig;
import io.everbook.testkit.process.Rig;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** Starts a console for the sites of a test and fetches its pages. */
public final class Consoles {
    private static final int TIMEOUT_MS = 5_000;

    private Consoles() {
    }

    /**
     * {@return a console on the loopback interface that treats all sites as local}
     *
     * @param rig its sites need not be running yet.
     * @param port the port, or 0 for any free port.
     */
    public static Console launch(final Rig rig, final int port) {
        final ConsoleConfig config =
            new ConsoleConfig().listen(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        rig.sites().forEach(site -> config.site(rig.config(site.name())));
        return Console.launch(config);
    }

    /**
     * {@return the status code, a space and the body of an HTTP response, or "0" and the cause of a failure}
     *
     * @param port the port of the server.
     * @param path with its first slash.
     */
    public static String get(final int port, final String path) {
        try {
            final HttpURLConnection connection =
                (HttpURLConnection) URI.create("http://127.0.0.1:" + port + path).toURL()
                    .openConnection(Proxy.NO_PROXY);
            connection.setReadTimeout(TIMEOUT_MS);
            final int status = connection.getResponseCode();
            try (InputStream body = status == HttpURLConnection.HTTP_OK
                ? connection.getInputStream() : connection.getErrorStream()) {
                return status + " " + (body == null ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8));
            }
        } catch (final IOException ex) {
            return "0 " + ex;
        }
    }
}
