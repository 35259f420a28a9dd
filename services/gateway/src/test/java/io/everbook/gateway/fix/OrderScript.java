package io.everbook.gateway.fix;

import io.everbook.api.AdjustBalance;
import io.everbook.api.BustTrade;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.DefineInstrument;
import io.everbook.api.EventListener;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.api.Remark;
import io.everbook.embedded.Submitter;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.gateway.state.SessionOrderCache;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.site.access.NewKey;
import org.agrona.CloseHelper;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs one order entry case, with a trader and an instrument of its own.
 *
 * <p>A line {@code > TYPE fields} sends a message, completed to a buy at 100. Consecutive messages go out in one
 * packet. A line {@code < fields} expects the next message. An empty value stands for an absent field, and
 * {@code $name} for the value first seen in its place. {@link #step} has the other commands.
 */
final class OrderScript implements AutoCloseable {
    static final int COUNTERPARTY = 2;

    private static final long FUNDS = 1_000_000_000_000L;
    private static final Pattern VARIABLE = Pattern.compile("\\$\\w+");

    private final Map<String, String> values = new HashMap<>();
    private final SandboxExchange served;
    private final Submitter counterparty;
    private final int id;
    private final Signer signer;
    private final FixClient line;
    private FixClient copy;
    private int orders;

    OrderScript(final SandboxExchange served, final Submitter counterparty, final int id) {
        this.served = served;
        this.counterparty = counterparty;
        this.id = id;
        served.administer(new DefineInstrument().instrument(id).tickSize(1).lotSize(1).priceRange(1, 1_000)
            .quantityRange(1, 10_000));
        served.administer(new ChangeInstrumentTerms().instrument(id).decimals(0, 0, 8, 6));
        served.administer(new ChangeInstrumentRules().instrument(id).assets(1, 3));
        SandboxMarket.trader(id).stream().map(each -> each instanceof AdjustBalance funds ? funds.deposit(FUNDS) : each)
            .forEach(served::administer);
        final NewKey key = NewKey.pair();
        served.administer(SandboxMarket.key(id, SandboxMarket.KEY, key));
        signer = new Signer(key);
        line = logOn("EVERBOOK");
        values.putAll(Map.of("$id", Integer.toString(id), "$symbol", symbol(id), "$long", "n".repeat(34)));
    }

    static String symbol(final int id) {
        return "S" + id + "/USDT";
    }

    private FixClient logOn(final String target) {
        final FixClient opened = new FixClient(SocketClient.connect(served.gateway().fixPort()), id, target);
        GatewayFixture.expect(opened.logOn(signer, "|141=Y"), "35=A");
        return opened;
    }

    /** Also checks that no further message follows. */
    void run(final Stream<String> steps) {
        Stream.concat(steps, Stream.of("> 1 112=end", "< 35=0|112=end")).forEach(text -> step(VARIABLE.matcher(text)
            .replaceAll(name -> values.getOrDefault(name.group(), '\\' + name.group()))));
    }

    private void step(final String text) {
        final String[] words = text.split(" ");
        final String rest = text.substring(words[0].length()).trim();
        switch (words[0]) {
            case ">" -> send(words[1], rest.substring(words[1].length() + 1));
            case "<" -> expect(line, rest);
            case "drop-copy" -> copy = logOn("EVERBOOK-DC");
            case "copy" -> expect(copy, rest);
            case "order" -> {
                send("D", "11=X|38=100|" + rest);
                expect(line, "150=0|39=0|11=X|38=100|14=0|151=100|37=$X");
            }
            case "fill" -> {
                step("sell " + rest);
                expect(line, "150=F|32=" + rest);
            }
            case "sell" -> enter(
                new NewOrder().side(Side.SELL).limit(1).quantity(Long.parseLong(rest)).timeInForce(TimeInForce.IOC));
            case "rest" ->
                enter(new NewOrder().side(Side.valueOf(words[1])).limit(Long.parseLong(words[2])).quantity(1));
            case "state" -> Stream.of(rest.split(" ")).map(InstrumentState::valueOf)
                .forEach(state -> served.administer(new ChangeInstrumentState().instrument(id).state(state)));
            case "bust" -> served.administer(new BustTrade().instrument(id).bust(Long.parseLong(rest)));
            case "correct" -> served.administer(
                new BustTrade().instrument(id).correct(Long.parseLong(words[1]), Long.parseLong(words[2])));
            case "operator-cancels" -> served.administer(new MassCancel().targetSession(id));
            case "close-many" -> closeAsManyOrdersAsAreKept();
            case "memo" -> remark((rest + '|').replace('|', '\u0001').replace('~', '|').getBytes(US_ASCII));
            default -> throw new IllegalArgumentException("unknown step: " + text);
        }
    }

    private void remark(final byte[] memo) {
        served.exchange().call(exchange -> exchange.logon(id, new EventListener() { }).submit(new Remark().memo(memo)))
            .join();
    }

    private void closeAsManyOrdersAsAreKept() {
        IntStream.range(0, SessionOrderCache.KEPT).forEach(i -> send("D", "38=1|59=3|11=" + i));
        line.write(new byte[0], true);
        IntStream.range(0, 2 * SessionOrderCache.KEPT).forEach(i -> line.receive());
    }

    private void enter(final NewOrder order) {
        SandboxMarket.require(
            order, counterparty.submit(order.instrument(id).clientOrderId(id, ++orders)).join().reason());
    }

    private void send(final String type, final String fields) {
        final String order = "55=" + symbol(id) + "|54=1";
        final String time = "|60=" + FixClient.now();
        final String defaults = switch (type) {
            case "D", "G" -> order + time + (fields.contains("|40=") ? "" : "|40=2|44=100");
            case "F" -> order + time;
            case "H" -> order;
            case "q" -> time;
            default -> "";
        };
        final Stream<String> missing = Stream.of(defaults.split("\\|"))
            .filter(field -> !('|' + fields).contains('|' + field.substring(0, field.indexOf('=') + 1)));
        line.write(line.frame(type, FixClient.now(), Stream.concat(Stream.of(fields.split("\\|")), missing)
            .filter(field -> !field.endsWith("=")).collect(Collectors.joining("|"))), false);
    }

    private void expect(final FixClient from, final String fields) {
        line.write(new byte[0], true);
        final String message = GatewayFixture.expect(from, "56=" + id);
        for (final String field : fields.split("\\|")) {
            final String[] parts = field.split("=", 2);
            if (parts[1].isEmpty()) {
                assertThat(message).doesNotContain('|' + field);
            } else if (parts[1].startsWith("$")) {
                assertThat(message).contains('|' + parts[0] + '=');
                values.put(parts[1], FixClient.field(message, Integer.parseInt(parts[0])));
            } else {
                assertThat(message).contains('|' + field + '|');
            }
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(line, copy);
    }
}
