package io.everbook.testkit.verify.gateway;

import quickfix.SessionID;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/** An unmodified third-party FIX engine that runs initiator sessions. Fields are separated by bars. Thread safe. */
interface FixEngine extends AutoCloseable {
    String DICTIONARY = "io/everbook/gateway/fix/FIX44.xml";

    /** Sends a message. A disconnected session stores it, and sends it in response to a ResendRequest. */
    void send(SessionID session, String type, String fields);

    /** Overrides fields in the session's next Logon only. */
    void alterNextLogon(SessionID session, String fields);

    @Override
    void close();

    /** Returns a settings file in the format that both QuickFIX engines read. */
    static String settings(
        final Collection<FixTrader> clients, final Function<FixTrader, List<String>> ownLines, final Path logs,
        final String... defaults) {
        final List<String> lines = new ArrayList<>(List.of("[DEFAULT]", "ConnectionType=initiator",
            "BeginString=FIX.4.4", "HeartBtInt=2", "ReconnectInterval=1", "LogonTimeout=30",
            "FileLogPath=" + logs.resolve("fix")));
        lines.addAll(List.of(defaults));
        for (final FixTrader client : clients) {
            lines.addAll(List.of("[SESSION]", "SenderCompID=" + client.session().getSenderCompID(),
                "TargetCompID=" + client.session().getTargetCompID()));
            lines.addAll(ownLines.apply(client));
            for (int i = 0; i < client.ports().size(); i++) {
                final String suffix = i == 0 ? "" : Integer.toString(i);
                lines.add("SocketConnectHost" + suffix + "=127.0.0.1");
                lines.add("SocketConnectPort" + suffix + "=" + client.ports().get(i));
            }
        }
        return String.join("\n", lines) + "\n";
    }
}
