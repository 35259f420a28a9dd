package io.everbook.gateway.fix;

import io.everbook.api.AdjustBalance;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.site.access.NewKey;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Runs the FIX 4.4 session test cases. They share one exchange and run concurrently, each as its own trader.
 */
@Tag(Suite.MEDIUM)
class SessionConformanceTest extends GatewayFixture {
    private static final int USDT = 3;
    private static final Map<String, List<String>> TARGETS =
        Map.of("orders", List.of("EVERBOOK"), "all", List.of("EVERBOOK", "EVERBOOK-DC", "EVERBOOK-MD"));

    @TestFactory
    List<DynamicTest> shouldPassTheSessionTestCases() throws IOException {
        final Map<String, Runnable> cases = new LinkedHashMap<>();
        int trader = BOB;
        for (final List<String> lines : readCases()) {
            final String[] title = lines.get(0).split(" ", 2);
            for (final String target : TARGETS.get(title[0])) {
                final NewKey password = NewKey.secret();
                SandboxMarket.trader(++trader).stream().filter(command -> !(command instanceof AdjustBalance))
                    .forEach(served::administer);
                served.administer(new AdjustBalance().account(trader).asset(USDT).deposit(1_000_000_000));
                served.administer(SandboxMarket.key(trader, SandboxMarket.PASSWORD, password));
                final SessionScript script = new SessionScript(served, trader, password.own(), target);
                cases.put(target + ' ' + title[1], () -> script.run(lines.subList(1, lines.size())));
            }
        }
        final ExecutorService threads = Executors.newFixedThreadPool(8);
        final List<DynamicTest> tests = new ArrayList<>();
        cases.forEach((name, script) -> tests.add(DynamicTest.dynamicTest(name, threads.submit(script)::get)));
        threads.shutdown();
        return tests;
    }

    private static List<List<String>> readCases() throws IOException {
        try (InputStream in = SessionConformanceTest.class.getResourceAsStream("session-cases.txt")) {
            return List.of(new String(in.readAllBytes(), UTF_8).split("\n\n")).stream()
                .filter(paragraph -> !paragraph.startsWith("#")).map(paragraph -> paragraph.lines().toList()).toList();
        }
    }
}
