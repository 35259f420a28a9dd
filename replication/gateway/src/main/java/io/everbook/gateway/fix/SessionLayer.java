package io.everbook.gateway.fix;

import io.everbook.api.EverbookException;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.DefaultMessageFactory;
import quickfix.DefaultSessionFactory;
import quickfix.DefaultSessionScheduleFactory;
import quickfix.FieldNotFound;
import quickfix.InvalidMessage;
import quickfix.Log;
import quickfix.Message;
import quickfix.MessageFactory;
import quickfix.MessageQueue;
import quickfix.MessageSessionUtils;
import quickfix.MessageUtils;
import quickfix.NoopStore;
import quickfix.Responder;
import quickfix.Session;
import quickfix.SessionFactory;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.UnsupportedMessageType;
import quickfix.ValidationSettings;

import java.io.IOException;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * QuickFIX/J's session for one connection. It checks numbers, times and fields of what comes, and keeps the heartbeats.
 * What it wants to send goes to the service, which numbers it and answers ResendRequests itself: QuickFIX/J would
 * gather a whole resend in memory.
 */
final class SessionLayer extends ApplicationAdapter implements Responder, AutoCloseable {
    private static final String DICTIONARY = "io/everbook/gateway/fix/FIX44.xml";
    private static final int QUEUED_MAX = 256;
    private static final AtomicLong QUALIFIERS = new AtomicLong();
    private static final MessageFactory MESSAGES = new DefaultMessageFactory();

    private final Connection connection;
    private final Service service;
    private final Session session;
    private Message outgoing;

    SessionLayer(
        final Connection connection, final Service service, final String own, final String other, final int owed) {
        this.connection = connection;
        this.service = service;
        final NoopStore store = new NoopStore();
        store.setNextTargetMsgSeqNum(owed);
        try {
            session = new DefaultSessionFactory(this, id -> store, id -> new EarlyMessages(), id -> new Silent(),
                MESSAGES, new DefaultSessionScheduleFactory())
                .create(new SessionID("FIX.4.4", own, other, "everbook-" + QUALIFIERS.incrementAndGet()), settings());
        } catch (final ConfigError ex) {
            throw new EverbookException("QuickFIX/J can't make a session: " + ex.getMessage(), ex);
        }
        session.setResponder(this);
        session.logon();
    }

    static DataDictionary dictionary() {
        try {
            return new DataDictionary(DICTIONARY);
        } catch (final ConfigError ex) {
            throw new EverbookException("the dictionary of FIX 4.4 can't be read: " + ex.getMessage(), ex);
        }
    }

    /** Throws InvalidMessage where it is garbled. */
    static Message parse(final DataDictionary dictionary, final String text) throws InvalidMessage {
        return MessageUtils.parse(MESSAGES, dictionary, new ValidationSettings(), text);
    }

    private static SessionSettings settings() {
        final SessionSettings settings = new SessionSettings();
        settings.setString(SessionFactory.SETTING_CONNECTION_TYPE, SessionFactory.ACCEPTOR_CONNECTION_TYPE);
        settings.setString(Session.SETTING_DATA_DICTIONARY, DICTIONARY);
        settings.setBool(Session.SETTING_NON_STOP_SESSION, true);
        settings.setBool(Session.SETTING_PERSIST_MESSAGES, false);
        settings.setBool(Session.SETTING_VALIDATE_USER_DEFINED_FIELDS, false);
        settings.setBool(Session.SETTING_REJECT_MESSAGE_ON_UNHANDLED_EXCEPTION, true);
        return settings;
    }

    void onMessage(final String text) throws Exception {
        session.next(MessageSessionUtils.parse(session, text));
    }

    void tick() throws IOException {
        session.next();
    }

    boolean isLoggedOn() {
        return session.isLoggedOn();
    }

    int owed() {
        return session.getExpectedTargetNum();
    }

    @Override
    public void fromAdmin(final Message message, final SessionID id) throws FieldNotFound {
        if (type(message) == '2') {
            service.onResendRequest(message.getInt(Tags.BEGIN_SEQ_NO), message.getInt(Tags.END_SEQ_NO));
            connection.wake();
        }
    }

    @Override
    public void fromApp(final Message message, final SessionID id) throws FieldNotFound, UnsupportedMessageType {
        service.onRequest(type(message), message);
    }

    @Override
    public void toAdmin(final Message message, final SessionID id) {
        outgoing = message;
    }

    @Override
    public void toApp(final Message message, final SessionID id) {
        outgoing = message;
    }

    @Override
    public boolean send(final String text) {
        if (type(outgoing) != '4') {
            service.say(type(outgoing), outgoing, owed());
        }
        return true;
    }

    private static char type(final Message message) {
        return MsgTypes.code(message.getHeader().getOptionalString(Tags.MSG_TYPE).orElse(""));
    }

    @Override
    public void disconnect() {
        connection.end();
    }

    @Override
    public String getRemoteAddress() {
        return "";
    }

    @Override
    public void close() throws IOException {
        session.close();
    }

    /** Those that came before their turn. What finds no room is sent again anyway, since a resend has no end. */
    private static final class EarlyMessages implements MessageQueue {
        private final NavigableMap<Integer, Message> messages = new TreeMap<>();

        @Override
        public void enqueue(final int number, final Message message) {
            messages.put(number, message);
            if (messages.size() > QUEUED_MAX) {
                messages.pollLastEntry();
            }
        }

        @Override
        public Message dequeue(final int number) {
            dequeueMessagesUpTo(number);
            return messages.remove(number);
        }

        @Override
        public void dequeueMessagesUpTo(final int number) {
            if (!messages.isEmpty()) {
                messages.headMap(number).clear();
            }
        }

        @Override
        public void clear() {
            messages.clear();
        }
    }

    /** The journal has every request and every refusal; a log would have customers' passwords. */
    private static final class Silent implements Log {
        @Override
        public void clear() {
        }

        @Override
        public void onIncoming(final String message) {
        }

        @Override
        public void onOutgoing(final String message) {
        }

        @Override
        public void onEvent(final String text) {
        }

        @Override
        public void onErrorEvent(final String text) {
        }
    }
}
