package io.everbook.testkit.verify.gateway;

import io.everbook.gateway.sandbox.FixClient;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.FileLogFactory;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;

import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** QuickFIX/J in this process. Its sessions sign their Logons. */
final class QuickFixJava extends ApplicationAdapter implements FixEngine {
    static final String NAME = "QuickFIX/J";

    private final Map<SessionID, FixTrader> clients = new HashMap<>();
    private final Map<SessionID, String> nextLogons = new ConcurrentHashMap<>();
    private final Providers providers;
    private final SocketInitiator initiator;

    QuickFixJava(final Providers providers, final List<FixTrader> sessions) {
        this.providers = providers;
        sessions.forEach(client -> clients.put(client.session(), client));
        try {
            final SessionSettings settings = new SessionSettings(new ByteArrayInputStream(FixEngine.settings(
                sessions, client -> List.of(), providers.workspace().logs(), "NonStopSession=Y",
                "DataDictionary=" + DICTIONARY).getBytes(Charset.defaultCharset())));
            initiator = new SocketInitiator(
                this, new MemoryStoreFactory(), settings, new FileLogFactory(settings), new DefaultMessageFactory());
            initiator.start();
        } catch (final ConfigError ex) {
            throw new IllegalStateException(ex);
        }
    }

    @Override
    public void send(final SessionID session, final String type, final String fields) {
        final Message message = new Message();
        set(message, "35=" + type + "|" + fields);
        Session.lookupSession(session).send(message);
    }

    @Override
    public void alterNextLogon(final SessionID session, final String fields) {
        nextLogons.put(session, fields);
    }

    @Override
    public void toAdmin(final Message message, final SessionID session) {
        final FixTrader client = clients.get(session);
        if ("A".equals(header(message, 35))) {
            Optional.ofNullable(nextLogons.remove(session)).ifPresent(fields -> set(message, fields));
            if (!message.isSetField(554)) {
                set(message, FixClient.proof(providers.signer(client.id()), client.id(), session.getTargetCompID(),
                    header(message, 34), header(message, 52)));
            }
        }
        client.onSent(message.toString());
    }

    @Override
    public void fromAdmin(final Message message, final SessionID session) {
        fromApp(message, session);
    }

    @Override
    public void fromApp(final Message message, final SessionID session) {
        clients.get(session).onReceived(message.toRawString());
    }

    private static String header(final Message message, final int tag) {
        return message.getHeader().getOptionalString(tag).orElseThrow();
    }

    private static void set(final Message message, final String fields) {
        for (final String field : fields.split("\\|")) {
            final String[] pair = field.split("=", 2);
            final int tag = Integer.parseInt(pair[0]);
            (tag == 34 || tag == 35 ? message.getHeader() : message).setString(tag, pair[1]);
        }
    }

    @Override
    public void close() {
        initiator.stop(true);
    }
}
