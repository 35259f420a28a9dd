package io.everbook.gateway.json;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineStart;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.state.Candles;
import io.everbook.gateway.state.Candles.Candle;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Interval;
import io.everbook.gateway.state.Symbol;
import io.everbook.gateway.state.SymbolName;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** Trades on a real exchange whose clock the test sets, and compares statistics with those of a list of the trades. */
class MarketStatisticsTest {
    private final List<Trade> trades = new ArrayList<>();
    private final ExchangeView view = new ExchangeView(Map.of(1, new SymbolName("BTC", "USDT", null, null)),
        SandboxMarket.engine().partition());
    private long nowMs = Instant.parse("2024-02-20T00:00:00Z").toEpochMilli();
    private final TickerApi tickers = new TickerApi(view, () -> nowMs);
    private EmbeddedExchange exchange;
    private JournalReader journal;
    private TradingSession maker;
    private TradingSession taker;
    private Symbol symbol;

    private record Trade(long id, long timeMs, BigDecimal price, BigDecimal quantity, boolean isBuy) {
    }

    @BeforeEach
    void open(@TempDir final Path directory) {
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).engine(SandboxMarket.engine())
            .clock(() -> TimeUnit.MILLISECONDS.toNanos(nowMs)).conclude());
        final EventListener ignored = new EventListener() { };
        final TradingSession operator = exchange.logon(SandboxMarket.OPERATOR, ignored);
        Stream.of(SandboxMarket.market(), SandboxMarket.trader(2), SandboxMarket.trader(3)).flatMap(List::stream)
            .forEach(operator::submit);
        maker = exchange.logon(2, ignored);
        taker = exchange.logon(3, ignored);
        journal = JournalReader.open(directory.resolve("journal"));
        view.begin(new EngineStart(SandboxMarket.engine(), directory.resolve("snapshots")).earliest(journal));
        journal.seek(1);
        read();
        symbol = view.symbols().find("BTCUSDT");
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(journal, exchange);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldAgreeWithAListOfRandomTrades() {
        final Random random = new Random(20_240_220);
        for (int step = 0; step < 600; step++) {
            nowMs += random.nextLong(List.of(1, 900, 70_000, 1_000_000, 22_000_000).get(random.nextInt(5)));
            nowMs += random.nextInt(10) == 0 ? Math.floorMod(-nowMs - random.nextInt(2), Candles.HOUR) : 0;
            if (step == 0 || random.nextInt(4) > 0) {
                trade(9_000 + random.nextInt(2_000), 1 + random.nextInt(100_000), random.nextBoolean());
            }
            final String zone = List.of("+00:00", "+05:45", "-12:00", "+14:00", "-03:30").get(random.nextInt(5));
            final int size = 1 + random.nextInt(7);
            check(tickers::rolling, "windowSize=" + 8 * size + "m", ago(8 * size, ChronoUnit.MINUTES));
            check(tickers::rolling, "windowSize=" + 3 * size + "h", ago(3 * size, ChronoUnit.HOURS));
            check(tickers::rolling, "windowSize=" + size + "d", ago(size, ChronoUnit.DAYS));
            check(tickers::tradingDay, "timeZone=" + zone, openMs("1d", zone, nowMs));
            final long dayMs = ago(1, ChronoUnit.DAYS);
            final int earlier = trades.size() - since(dayMs).size();
            assertThat(values(check(tickers::day, "type=FULL", dayMs), "prevClosePrice lastQty")).isEqualTo(
                plain(earlier == 0 ? 0 : trades.get(earlier - 1).price(), last(trades).quantity()));
            assertThat(values(ask(tickers::average, "symbol=BTCUSDT"), "price closeTime"))
                .isEqualTo(plain(average(since(ago(5, ChronoUnit.MINUTES))), last(trades).timeMs()));
            checkKlines(Interval.NAMES.split("\\|")[step % 16], zone, random);
        }
    }

    @Test
    void shouldStreamEachCandleAsClosedBeforeTheNext() {
        final Sampler sampler = Sampler.of("kline_1s", nowMs);
        trade(100, 1, true);
        assertThat(sample(sampler, "f L x")).containsExactly("1 1 false");
        assertThat(sample(sampler, "f L x")).isEmpty();
        for (int i = 0; i < 3; i++) {
            nowMs += 700;
            trade(100, 1, true);
        }
        assertThat(sample(sampler, "f L x")).containsExactly("1 2 true", "3 3 true", "4 4 false");
        nowMs += 900;
        assertThat(sample(sampler, "f L x")).isEmpty();
        nowMs += Sampler.CLOSE_DELAY_MS;
        assertThat(sample(sampler, "f L x")).containsExactly("4 4 true", "-1 -1 false");
        trade(100, 1, true);
        assertThat(sample(sampler, "f L x")).containsExactly("5 5 false");
    }

    @Test
    void shouldStreamFlatCandlesAndCorrectThemAfterALateTrade() {
        assertThat(sample(Sampler.of("kline_1s", nowMs - 5_000), "n")).isEmpty();
        trade(100, 1, true);
        nowMs += 5_500;
        final Sampler sampler = Sampler.of("kline_1s", nowMs);
        assertThat(sample(sampler, "o h l c v n x")).containsExactly("1 1 1 1 0 0 false");
        nowMs += 2_000;
        assertThat(sample(sampler, "c n x")).containsExactly("1 0 true", "1 0 true", "1 0 false");

        nowMs -= 2_000;
        trade(300, 1, true);
        nowMs += 2_000;
        assertThat(sample(sampler, "c n x")).containsExactly("3 1 true", "3 0 true", "3 0 false");
        assertThat(sample(sampler, "n")).isEmpty();
    }

    @Test
    void shouldStreamATickerWhenATradeEntersOrLeavesItsWindow() {
        final Sampler sampler = Sampler.of("ticker_1h", nowMs);
        trade(100, 1, true);
        assertThat(sample(sampler, "o c n F")).containsExactly("1 1 1 1");
        nowMs += Candles.HOUR;
        assertThat(sample(sampler, "o c n F")).isEmpty();
        trade(300, 1, true);
        assertThat(sample(sampler, "o c n F")).containsExactly("1 3 2 1");
        nowMs += Candles.MINUTE;
        assertThat(sample(sampler, "o c n F")).containsExactly("3 3 1 2");
        nowMs += Candles.HOUR;
        assertThat(sample(sampler, "o c n F")).containsExactly("3 3 0 -1");
    }

    private List<String> sample(final Sampler sampler, final String names) {
        final List<JsonObject> events = new ArrayList<>();
        sampler.sample(view, symbol, nowMs, event -> events.add(event.getAsJsonObject()));
        return events.stream().map(event -> values(event.has("k") ? event.getAsJsonObject("k") : event, names))
            .toList();
    }

    private void trade(final long price, final long lots, final boolean isBuy) {
        final NewOrder order = new NewOrder().instrument(1).clientOrderId(0, trades.size() + 1).limit(price)
            .quantity(lots * SandboxMarket.LOT);
        maker.submit(order.side(isBuy ? Side.SELL : Side.BUY));
        taker.submit(order.side(isBuy ? Side.BUY : Side.SELL));
        trades.add(
            new Trade(trades.size() + 1, nowMs, BigDecimal.valueOf(price, 2), BigDecimal.valueOf(lots, 5), isBuy));
        read();
    }

    private void read() {
        exchange.poll();
        final RecordView record = new RecordView();
        while (journal.next(record)) {
            view.onRecord(record);
        }
    }

    private JsonObject check(final Function<Params, JsonElement> handler, final String parameter, final long openMs) {
        final JsonObject ticker = ask(handler, "symbol=BTCUSDT&" + parameter);
        final List<Trade> window = since(openMs);
        final List<Trade> priced = window.isEmpty() ? List.of(last(trades)) : window;
        final BigDecimal change = last(priced).price().subtract(priced.get(0).price());
        assertThat(values(ticker, "openTime openPrice highPrice lowPrice lastPrice volume quoteVolume count firstId"
            + " lastId weightedAvgPrice priceChange priceChangePercent")).as("%s at %d", parameter, nowMs)
            .isEqualTo(plain(openMs, prices(priced), volume(window), notional(window), window.size(),
                window.isEmpty() ? "-1 -1" : plain(window.get(0).id(), last(window).id()), average(window), change,
                change.scaleByPowerOfTen(2).divide(priced.get(0).price(), 3, RoundingMode.HALF_UP)));
        return ticker;
    }

    private void checkKlines(final String name, final String zone, final Random random) {
        final long firstMs = openMs(name, zone, trades.get(random.nextInt(trades.size())).timeMs()) + random.nextInt(2);
        final long lastMs = openMs(name, zone, random.nextLong(firstMs, nowMs + Candles.DAY)) - random.nextInt(2);
        final List<Map.Entry<Long, List<Trade>>> all = trades.stream()
            .collect(Collectors.groupingBy(each -> openMs(name, zone, each.timeMs()))).entrySet().stream()
            .filter(each -> each.getKey() >= firstMs && each.getKey() <= lastMs).sorted(Map.Entry.comparingByKey())
            .toList();
        final int limit = 1 + random.nextInt(10);
        final boolean fromStart = random.nextBoolean();
        final Interval interval = MarketParams.interval(params("interval=" + name + "&timeZone=" + zone));

        final List<String> rows = new ArrayList<>();
        for (final Candle candle : view.market(symbol).candles().page(interval, firstMs, lastMs, limit, fromStart)) {
            final JsonArray row = MarketApi.kline(symbol, interval, candle);
            final long closeMs = row.remove(6).getAsLong();
            assertThat(List.of(openMs(name, zone, closeMs), openMs(name, zone, closeMs + 1)))
                .containsExactly(candle.openMs(), closeMs + 1);
            rows.add(plain(row.asList().stream().map(JsonElement::getAsBigDecimal).toArray()));
        }
        assertThat(rows).as("%s in %s at %d", name, zone, nowMs).isEqualTo(
            all.stream().skip(fromStart ? 0 : Math.max(0, all.size() - limit)).limit(limit).map(each -> {
                final List<Trade> within = each.getValue();
                final List<Trade> buys = within.stream().filter(Trade::isBuy).toList();
                return plain(each.getKey(), prices(within), volume(within), notional(within), within.size(),
                    volume(buys), notional(buys), 0);
            }).toList());
    }

    private static long openMs(final String interval, final String zone, final long timeMs) {
        final OffsetDateTime time = Instant.ofEpochMilli(timeMs).atOffset(ZoneOffset.of(zone));
        final OffsetDateTime day = time.truncatedTo(ChronoUnit.DAYS);
        final int count = Integer.parseInt(interval.substring(0, interval.length() - 1));
        final OffsetDateTime open = switch (interval.charAt(interval.length() - 1)) {
            case 's' -> time.withNano(0);
            case 'm' -> day.withHour(time.getHour()).withMinute(time.getMinute() / count * count);
            case 'h' -> day.withHour(time.getHour() / count * count);
            case 'd' -> day.minusDays(day.toLocalDate().toEpochDay() % count);
            case 'w' -> day.with(DayOfWeek.MONDAY);
            default -> day.withDayOfMonth(1);
        };
        return open.toInstant().toEpochMilli();
    }

    private long ago(final int count, final ChronoUnit unit) {
        return Instant.ofEpochMilli(nowMs).minus(count, unit).truncatedTo(ChronoUnit.MINUTES).toEpochMilli();
    }

    private List<Trade> since(final long openMs) {
        return trades.stream().filter(trade -> trade.timeMs() >= openMs).toList();
    }

    private BigDecimal average(final List<Trade> some) {
        return some.isEmpty() ? last(trades).price() : notional(some).divide(volume(some), 8, RoundingMode.HALF_UP);
    }

    private static String prices(final List<Trade> some) {
        final List<BigDecimal> prices = some.stream().map(Trade::price).toList();
        return plain(prices.get(0), Collections.max(prices), Collections.min(prices), last(some).price());
    }

    private static BigDecimal volume(final List<Trade> some) {
        return some.stream().map(Trade::quantity).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static BigDecimal notional(final List<Trade> some) {
        return some.stream().map(each -> each.price().multiply(each.quantity()))
            .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static Trade last(final List<Trade> some) {
        return some.get(some.size() - 1);
    }

    private static JsonObject ask(final Function<Params, JsonElement> handler, final String query) {
        return JsonParser.parseString(Json.text(handler.apply(params(query)), false)).getAsJsonObject();
    }

    private static Params params(final String query) {
        final Params params = new Params();
        Stream.of(query.split("&")).map(each -> each.split("=")).forEach(each -> params.put(each[0], each[1]));
        return params;
    }

    private static String values(final JsonObject json, final String names) {
        return plain(Stream.of(names.split(" ")).map(json::getAsJsonPrimitive)
            .map(value -> value.isString() ? value.getAsBigDecimal() : value).toArray());
    }

    private static String plain(final Object... values) {
        return Stream.of(values).map(value -> value instanceof BigDecimal decimal
            ? decimal.stripTrailingZeros().toPlainString() : value.toString()).collect(Collectors.joining(" "));
    }
}
