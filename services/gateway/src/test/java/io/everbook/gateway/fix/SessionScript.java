package io.everbook.gateway.fix;

import io.everbook.api.LogOutParticipant;
import io.everbook.api.MassCancel;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.SocketClient;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs one case of session-cases.txt as one trader. Unless the case starts with {@code connect}, the trader is logged
 * on first. Unless it ends with {@code closed}, a final TestRequest shows that the gateway has sent nothing else and
 * expects the right number.
 *
 * <pre>
 * connect, use N    opens another connection; returns to the Nth
 * &gt; FIELDS          sends a message; the fields replace those of a correct header and trailer, and TAG=- omits one
 * logon FIELDS      the same for a correct Logon
 * framed, bytes     sends the text with the tags 8, 9 and 10 around it; sends it as it is
 * &lt; FIELDS, closed  expects a message with these fields; expects the end of the connection
 * operator-logout   the operator logs the participant out
 * miss-report       logs out after three messages each way, causes report 4, and connects again
 * </pre>
 */
final class SessionScript {
    private static final Pattern TIME = Pattern.compile("NOW([+-]\\d+)?");

    private final List<FixClient> lines = new ArrayList<>();
    private final Map<FixClient, Integer> lastNumbers = new HashMap<>();
    private final SandboxExchange served;
    private final int trader;
    private final String password;
    private final String target;
    private FixClient line;

    SessionScript(final SandboxExchange served, final int trader, final String password, final String target) {
        this.served = served;
        this.trader = trader;
        this.password = password;
        this.target = target;
    }

    void run(final List<String> steps) {
        try {
            if (!steps.get(0).equals("connect")) {
                steps("connect", "logon 141=Y", "< 35=A|34=1");
            }
            steps.forEach(this::steps);
            if (!steps.get(steps.size() - 1).equals("closed")) {
                steps("> 35=1|112=end", "< 35=0|112=end");
            }
        } finally {
            lines.forEach(SocketClient::close);
        }
    }

    private void steps(final String... steps) {
        for (final String step : steps) {
            try {
                step(step.split(" ")[0], expand(step.substring(step.indexOf(' ') + 1)));
            } catch (final AssertionError | RuntimeException ex) {
                throw new AssertionError("at step '" + step + "': " + ex.getMessage(), ex);
            }
        }
    }

    private void step(final String verb, final String text) {
        switch (verb) {
            case "connect" -> {
                line = new FixClient(SocketClient.connect(served.gateway().fixPort()), trader, target);
                lines.add(line);
            }
            case "use" -> line = lines.get(Integer.parseInt(text) - 1);
            case ">" -> send(text, Map.of());
            case "logon" ->
                send("35=A|" + text, Map.of("98", "0", "108", "300", "553", SandboxMarket.PASSWORD, "554", password));
            case "framed" -> write(frame(text, Map.of()));
            case "bytes" -> write(text);
            case "<" -> GatewayFixture.expect(line, text);
            case "closed" -> GatewayFixture.expectClosed(line);
            case "operator-logout" -> {
                synchronized (served) {
                    served.administer(new LogOutParticipant().participant(trader));
                }
            }
            case "miss-report" -> {
                steps("> 35=D|11=a|ORDER", "< 35=8|34=2|150=0", "> 35=5", "< 35=5|34=3", "closed");
                served.exchange().submitter(trader).submit(new MassCancel()).join();
                awaitGateway();
                steps("connect");
            }
            default -> throw new IllegalArgumentException("unknown step " + verb);
        }
    }

    private void awaitGateway() {
        final long sequence = served.exchange().call(exchange -> exchange.sequence()).join();
        final long startNs = System.nanoTime();
        while (served.gateway().status().sequence() < sequence) {
            assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isLessThan(Duration.ofSeconds(30));
            LockSupport.parkNanos(1_000_000);
        }
    }

    private String expand(final String text) {
        return TIME.matcher(text.replace("DUP", "43=Y|122=NOW-5")
            .replace("ORDER", "55=BTC/USDT|54=1|60=NOW|38=1|40=2|44=1").replace("LONG", "x".repeat(9_000))
            .replace("SENDER", Integer.toString(trader)).replace("TARGET", target)).replaceAll(time ->
                FixClient.time(Instant.now().plusSeconds(time.group(1) == null ? 0 : Long.parseLong(time.group(1)))));
    }

    private void send(final String fields, final Map<String, String> defaultBody) {
        final Map<String, String> header = new LinkedHashMap<>(Map.of("35", ""));
        header.putAll(Map.of("34", Integer.toString(lastNumbers.getOrDefault(line, 0) + 1),
            "49", Integer.toString(trader), "56", target, "52", FixClient.now()));
        final Map<String, String> body = new HashMap<>(defaultBody);
        final Map<String, String> framing = new HashMap<>();
        final StringBuilder others = new StringBuilder();
        for (final String field : fields.split("\\|")) {
            final String tag = field.split("=")[0];
            final String value = field.substring(field.indexOf('=') + 1);
            if (tag.matches("8|9|10")) {
                framing.put(tag, value);
            } else if (header.replace(tag, value) == null && body.replace(tag, value) == null) {
                others.append(field).append('|');
            }
        }
        lastNumbers.put(line, Integer.parseInt(header.get("34").replace('-', '0')));
        write(frame(join(header) + others + join(body), framing));
    }

    private static String join(final Map<String, String> fields) {
        final StringBuilder text = new StringBuilder();
        fields.forEach((tag, value) -> text.append(value.equals("-") ? "" : tag + '=' + value + '|'));
        return text.toString();
    }

    /** Adds the tags 8, 9 and 10, with correct values unless others are given. */
    static String frame(final String body, final Map<String, String> framing) {
        final String text = ("8=" + framing.getOrDefault("8", "FIX.4.4") + "|9="
            + framing.getOrDefault("9", Integer.toString(body.length())) + '|' + body).replace('|', Body.END);
        return text + "10=" + framing.getOrDefault("10", "%03d".formatted(text.chars().sum() % 256)) + Body.END;
    }

    private void write(final String text) {
        line.write(text.replace('|', Body.END).getBytes(ISO_8859_1), true);
    }
}
