package io.everbook.gateway.binary;

import io.everbook.api.Command;
import io.everbook.gateway.sandbox.BinaryClient;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import io.everbook.testing.Tools;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import uk.co.real_logic.sbe.SbeTool;
import uk.co.real_logic.sbe.xml.IrGenerator;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Checks the binary ports with programs that share no code with the gateway. */
@Tag(Suite.SYSTEM)
class BinaryToolsTest extends BinaryFixture {
    private static final Path EXAMPLE = Path.of("../../examples/src/main/cpp/trade.cpp");

    @Test
    void shouldRunTheCppExampleWithCodecsFromTheCustomersSchema() throws Exception {
        Tools.assumeInstalled("g++");
        assumeTrue(Files.exists(Path.of("/usr/include/openssl/evp.h")), "libssl-dev is not installed");
        final Path schema = directory.resolve("everbook-customers.xml");
        try (InputStream in = Command.class.getResourceAsStream("/" + schema.getFileName())) {
            Files.copy(in, schema);
        }
        assertThat(Files.readString(schema)).contains("NewOrder", "CustomerLogon", "FeedOrderAdded")
            .doesNotContain("\"AdjustBalance\"", "\"SiteBeacon\"", "<?everbook");
        SbeTool.generate(
            new IrGenerator().generate(SbeTool.parseSchema(schema.toString())), directory.toString(), "cpp");
        final String program = directory.resolve("trade").toString();
        Tools.run("g++", "-std=c++17", "-Wall", "-Werror", "-isystem", directory.toString(), EXAMPLE.toString(),
            "-lcrypto", "-o", program);
        final BinaryClient bob = loggedOn(BOB);
        bob.send(order(1, Side.SELL, PRICE).quantity(400_000), true);
        bob.receive();

        final String output = Tools.run(
            program, "" + served.gateway().binaryPort(), "" + served.gateway().binaryFeedPort(), "" + ANN,
            Files.writeString(directory.resolve("key.pem"), signers.get(ANN).pem()).toString(), "" + PRICE);

        assertThat(output).containsSubsequence("accepted", "traded 400000 at 5000000", "buy 600000 at 5000000")
            .doesNotContain("sell");
    }

    @Test
    void shouldBeReadByWiresharkWithoutAnError() throws Exception {
        Tools.assumeInstalled("tshark", "text2pcap");
        final StringBuilder dump = new StringBuilder();
        try (Socket socket = SocketClient.connect(served.gateway().binaryPort())) {
            final UnsafeBuffer order = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
            send(socket, dump, Soup.LOGIN, "%26s%20d".formatted("", 1).getBytes(US_ASCII));
            send(socket, dump, Soup.UNSEQUENCED, BinaryClient.logon(ANN, signers.get(ANN), 0, 0));
            receive(socket, dump, Soup.SERVER_HEARTBEAT);
            send(socket, dump, Soup.UNSEQUENCED,
                Arrays.copyOf(order.byteArray(), order(1, Side.BUY, PRICE).encode(order, 0, 0, 0, 0, 0)));
            receive(socket, dump, Soup.SEQUENCED);
            send(socket, dump, Soup.UNSEQUENCED, new byte[1]);
            receive(socket, dump, Soup.DEBUG);
        }
        final String capture = directory.resolve("capture").toString();
        Tools.run("text2pcap", "-q", "-D", "-T", "40000,9000",
            Files.writeString(directory.resolve("dump"), dump).toString(), capture);

        assertThat(Tools.run("tshark", "-n", "-r", capture, "-d", "tcp.port==9000,soupbintcp", "-V"))
            .containsSubsequence("Login Request", "Login Accepted", "Sequenced Data", "Server Heartbeat", "Debug")
            .doesNotContain("Malformed", "Expert Info (Error", "Expert Info (Warning");
    }

    private static void send(final Socket socket, final StringBuilder dump, final byte type, final byte[] payload)
        throws IOException {
        final byte[] packet = ByteBuffer.allocate(Soup.HEADER_LENGTH + payload.length)
            .putShort((short) (1 + payload.length)).put(type).put(payload).array();
        socket.getOutputStream().write(packet);
        dump.append("I 0000 ").append(HexFormat.ofDelimiter(" ").formatHex(packet)).append('\n');
    }

    /** Records the server's bytes up to a packet of one type. */
    private static void receive(final Socket socket, final StringBuilder dump, final byte last) throws IOException {
        socket.setSoTimeout(30_000);
        for (byte type = 0; type != last;) {
            final byte[] length = socket.getInputStream().readNBytes(Short.BYTES);
            final byte[] rest = socket.getInputStream().readNBytes(ByteBuffer.wrap(length).getChar());
            type = rest[0];
            dump.append("O 0000 ").append(HexFormat.ofDelimiter(" ").formatHex(length)).append(' ')
                .append(HexFormat.ofDelimiter(" ").formatHex(rest)).append('\n');
        }
    }
}
