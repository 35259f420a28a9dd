package io.everbook.gateway.sandbox;

import java.net.Socket;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** A minimal FIX client without session logic. Fields are separated by vertical bars. */
public final class FixClient extends SocketClient {
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);
    private static final String END = "\u0001";

    private final String sender;
    private final String target;
    private int next = 1;

    /** Wraps a connected socket. The first message has sequence number 1. */
    public FixClient(final Socket socket, final Object sender, final String target) {
        super(socket);
        this.sender = sender.toString();
        this.target = target;
    }

    /** Returns the current time as a FIX timestamp. */
    public static String now() {
        return time(Instant.now());
    }

    /** Formats a FIX timestamp. */
    public static String time(final Instant instant) {
        return TIME.format(instant);
    }

    /** Returns the fields of a good-till-cancel limit order for 0.001 BTC. */
    public static String order(final String name, final int side, final String price) {
        return "11=" + name + "|55=BTC/USDT|54=" + side + "|60=" + now() + "|38=0.001|40=2|44=" + price + "|59=1";
    }

    /** Returns the fields that authenticate a Logon. */
    public static String proof(
        final Signer signer, final Object sender, final String target, final Object number, final String time) {
        final String signature = signer.sign(String.join(END, "A", sender.toString(), target, number.toString(), time));
        return "95=" + signature.length() + "|96=" + signature + "|553=" + SandboxMarket.KEY;
    }

    /** Returns the first value of a tag in a message, or null. */
    public static String field(final String message, final int tag) {
        final int at = message.indexOf("|" + tag + '=');
        return at < 0 ? null : message.substring(message.indexOf('=', at) + 1, message.indexOf('|', at + 1));
    }

    /** Sets the sequence number of the next message. */
    public FixClient next(final int number) {
        next = number;
        return this;
    }

    /** Sends a signed Logon, followed by the further fields in {@code more}. */
    public FixClient logOn(final Signer signer, final String more) {
        final String time = now();
        write(frame("A", time, "98=0|108=30|" + proof(signer, sender, target, next, time) + more), true);
        return this;
    }

    /** Sends a message with the given MsgType and body fields. */
    public FixClient send(final String type, final String fields) {
        write(frame(type, now(), fields), true);
        return this;
    }

    /** Encodes a message and uses up its sequence number, without sending it. */
    public byte[] frame(final String type, final String time, final String fields) {
        final String body = ("35=" + type + "|34=" + next++ + "|49=" + sender + "|52=" + time + "|56=" + target + '|'
            + (fields.isEmpty() ? "" : fields + '|')).replace('|', END.charAt(0));
        final String message = "8=FIX.4.4" + END + "9=" + body.length() + END + body;
        return (message + "10=" + Integer.toString(1_000 + message.chars().sum() % 256).substring(1) + END)
            .getBytes(ISO_8859_1);
    }

    /** Waits for the next message. */
    public String receive() {
        final String begin = readUntil("9=");
        final String length = readUntil(END);
        return (begin + length + new String(read(Integer.parseInt(length.trim()) + "10=000|".length()), ISO_8859_1))
            .replace(END.charAt(0), '|');
    }
}
