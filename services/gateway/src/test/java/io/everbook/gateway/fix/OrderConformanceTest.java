package io.everbook.gateway.fix;

import io.everbook.embedded.Submitter;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.sandbox.SandboxExchange;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.US_ASCII;

/** The order state matrices of FIX 4.4 and the gateway's own rules for requests, written as {@link OrderScript}s. */
@Tag(Suite.MEDIUM)
class OrderConformanceTest {
    private static final int FIRST_CASE = 3;
    private static final int CASES_MAX = 150;

    private static SandboxExchange served;
    private static Submitter counterparty;
    private static int nextId = FIRST_CASE;

    @BeforeAll
    static void open(@TempDir final Path directory) {
        final GatewayConfig config = SandboxMarket.gatewayConfig(directory.resolve("gateway"), 0, 0);
        IntStream.range(FIRST_CASE, CASES_MAX).forEach(id -> config.symbol(id, OrderScript.symbol(id)));
        served = new SandboxExchange(directory, config, System.err::println);
        served.addTrader(OrderScript.COUNTERPARTY);
        counterparty = served.exchange().submitter(OrderScript.COUNTERPARTY);
    }

    @AfterAll
    static void close() {
        served.close();
    }

    @TestFactory
    Stream<DynamicTest> shouldFollowTheOrderStateMatrices() throws IOException {
        return cases("order-state-matrices.txt");
    }

    @TestFactory
    Stream<DynamicTest> shouldApplyOrRejectEachRequest() throws IOException {
        return cases("order-requests.txt");
    }

    @ParameterizedTest
    @CsvSource({
        "59=0, 40=1", "59=0, 54=2", "59=0, 59=3", "59=0, 1=999", "59=0, 18=6", "59=0, 18=E", "59=0, 18=G",
        "59=0, 110=5", "59=0, 111=5", "59=0, 99=5", "59=0, 211=1", "59=0, 152=5", "59=0, 15=EUR", "59=0, 55=BTC/USDT",
        "111=5, 126=20990101-00:00:00", "18=6, 59=0", "25001=2, 25001=3", "40=3|99=105, 40=3|99=105|44=106",
        "40=P|18=R|211=-1, 40=P|18=R|211=-2", "40=P|18=R, 40=P|18=M", "40=P|18=R, 40=P|18=R|835=1",
        "40=P|18=R|44=200, 40=P|18=R|44=100", "40=P|18=R|835=1|44=200, 40=P|18=R|835=1|44=150",
        "40=P|18=a|211=50|836=1, 40=P|18=a|211=60|836=1", "40=P|18=a|211=50|836=1, 40=P|18=a|211=50|836=0"})
    void shouldRejectAChangeThatItCannotApplyRightAfterTheOrder(final String entered, final String changed) {
        run(Stream.of("rest BUY 100", "> D 11=X|38=100|" + entered, "> G 11=Y|41=X|38=90|" + changed, "> H 11=X",
            "< 150=0", "< 35=9|39=0|11=Y|41=X|434=2", "< 150=I|11=X|38=100"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "1=$id|18=6|59=1|25001=4", "111=0", "111=10|59=6|126=20990101-00:00:00", "110=0", "40=3|99=105|44=0",
        "40=J|99=50|44=60", "40=P|18=R 6|211=-1|44=200|835=0|836=0", "40=P|18=a|211=-50|836=1|99=90|44=200"})
    void shouldAcceptAReplaceThatRepeatsTheOtherFields(final String fields) {
        run(Stream.of("rest BUY 100", "> D 11=X|38=100|" + fields, "> G 11=Y|41=X|38=90|" + fields, "< 150=0",
            "< 150=5|11=Y|41=X|38=90"));
    }

    private static Stream<DynamicTest> cases(final String file) throws IOException {
        try (InputStream in = OrderConformanceTest.class.getResourceAsStream(file)) {
            return Stream.of(new String(in.readAllBytes(), US_ASCII).split("\r?\n\r?\n")).map(text ->
                DynamicTest.dynamicTest(text.lines().findFirst().orElseThrow(), () -> run(text.lines().skip(1))));
        }
    }

    private static void run(final Stream<String> steps) {
        try (OrderScript script = new OrderScript(served, counterparty, nextId++)) {
            script.run(steps);
        }
    }
}
