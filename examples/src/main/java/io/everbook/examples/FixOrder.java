package io.everbook.examples;

import quickfix.ApplicationAdapter;
import quickfix.CompositeLogFactory;
import quickfix.DefaultMessageFactory;
import quickfix.FileStoreFactory;
import quickfix.Initiator;
import quickfix.LogFactory;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;

import java.io.ByteArrayInputStream;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Logs on to a gateway with QuickFIX/J, sends a limit order and prints the first report. */
public final class FixOrder extends ApplicationAdapter {
    private static final String SETTINGS = """
        [session]
        ConnectionType=initiator
        BeginString=FIX.4.4
        SenderCompID=2
        TargetCompID=EVERBOOK
        SocketConnectHost=127.0.0.1
        SocketConnectPort=%s
        NonStopSession=Y
        HeartBtInt=5
        ReconnectInterval=1
        UseDataDictionary=N
        LogonTag=553=fix
        LogonTag1=554=%s
        FileStorePath=%s
        """;

    private final CompletableFuture<SessionID> logon = new CompletableFuture<>();
    private final CompletableFuture<Message> report = new CompletableFuture<>();

    /** The arguments are the FIX port, the password of session 2, and a directory for the sequence numbers. */
    public static void main(String[] args) throws Exception {
        SessionSettings settings = new SessionSettings(
            new ByteArrayInputStream(SETTINGS.formatted(args[0], args[1], args[2]).getBytes(UTF_8)));
        FixOrder client = new FixOrder();
        Initiator initiator = new SocketInitiator(client, new FileStoreFactory(settings), settings,
            new CompositeLogFactory(new LogFactory[0]), new DefaultMessageFactory());
        initiator.start();
        try {
            Session.sendToTarget(newOrder(), client.logon.get(30, TimeUnit.SECONDS));
            System.out.println(client.report.get(30, TimeUnit.SECONDS).toString().replace('\1', '|'));
        } finally {
            initiator.stop();
        }
    }

    private static Message newOrder() {
        Message order = new Message();
        order.getHeader().setString(35, "D"); // NewOrderSingle
        order.setString(11, UUID.randomUUID().toString()); // ClOrdID
        order.setString(55, "BTC/USDT"); // Symbol
        order.setChar(54, '1'); // Side: buy
        order.setString(38, "0.01"); // OrderQty
        order.setChar(40, '2'); // OrdType: limit
        order.setString(44, "50000"); // Price
        order.setUtcTimeStamp(60, LocalDateTime.now(ZoneOffset.UTC)); // TransactTime
        return order;
    }

    @Override
    public void onLogon(SessionID session) {
        logon.complete(session);
    }

    @Override
    public void fromApp(Message message, SessionID session) {
        report.complete(message);
    }
}
