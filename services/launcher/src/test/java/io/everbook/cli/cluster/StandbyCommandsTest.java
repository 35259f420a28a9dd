package io.everbook.cli.cluster;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.NewOrder;
import io.everbook.cli.Commands;
import io.everbook.client.ClientConfig;
import io.everbook.client.ExchangeClient;
import io.everbook.client.Loss;
import io.everbook.client.OutcomeListener;
import io.everbook.protocol.OutcomeAnswerDecoder;
import io.everbook.protocol.OutcomeStatus;
import io.everbook.protocol.QueryResult;
import io.everbook.protocol.Reason;
import io.everbook.publish.Readers;
import io.everbook.publish.ReadersConfig;
import io.everbook.site.Journals;
import io.everbook.site.ReaderKind;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.TestCluster;
import io.everbook.testing.Suite;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * An operator's way through disaster-recovery.md, on three members and two standbys, with an ordinary client.
 */
@Tag(Suite.SYSTEM)
@Tag(Suite.SLOW)
class StandbyCommandsTest {
    private static final int DELTA = 3;
    private static final int EPSILON = 4;

    @TempDir
    private Path directory;
    private final TestCluster sites = new TestCluster("standbys", "delta", "epsilon")
        .set("timers.profile", "METRO").set("snapshot.interval", "5000").set("site.coldStart", "OUTAGE");
    private final Deque<AutoCloseable> open = new ArrayDeque<>(List.of(sites));
    private final List<Loss> losses = new ArrayList<>();
    private final List<OutcomeStatus> statuses = new ArrayList<>();
    private MediaDriver driver;
    private ExchangeClient trader;
    private Reason outcome;
    private long orders;
    private boolean isAsked;

    @AfterEach
    void close() {
        CloseHelper.quietCloseAll(open);
    }

    @Test
    void shouldOutliveItsQuorumAndComeBack() throws IOException {
        start();
        standbysFollowAndServeReaders();
        givePromotionRightToDelta();
        aDrillProvesOne();
        theRightIsPassedOn();
        theQuorumIsLost();
        oldMembersReturn();
        aColdStartWaitsForTheStandbys();
        soDoesAQuorumThatWasAway();

        awaitEqualJournals();
        assertThat(run("audit " + sites.directory(0).resolve("journal"))).containsSubsequence(
            "kind=NAME_HEIR", "reason: nearer", "GenerationStarted generation=36", "reason: fire", "Reopen",
            "kind=HAND_OVER", "reason: back", "kind=OVERRIDE", "reason: scrapped");
        sites.succeeded();
    }

    private void start() throws IOException {
        IntStream.range(0, EPSILON).forEach(sites::start);
        sites.set("standby.sources", "delta").start(EPSILON);
        sites.set("standby.sources", "").awaitReady(EPSILON);
        driver = MediaDriver.launch(new MediaDriver.Context().aeronDirectoryName(sites.aeronDirectory("clients"))
            .threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true).dirDeleteOnShutdown(true));
        open.push(driver);
        try (ExchangeClient operator = client(1, 1, TestCluster.OPERATOR_SECRET)) {
            Stream.of(new DefineParticipant().participant(2), new DefineSession().newSession(20).participant(2),
                    new DefineInstrument().instrument(7).priceRange(1, 9).quantityRange(1, 9))
                .forEach(command -> assertThat(send(operator, command)).isEqualTo(Reason.NONE));
        }
        trader = client(2, 20, "trader");
        open.push(trader);
        Files.writeString(directory.resolve("auth"), "1:" + TestCluster.OPERATOR_SECRET);
    }

    private void standbysFollowAndServeReaders() {
        assertThat(order()).isEqualTo(Reason.NONE);
        awaitStatus("can be promoted; no successful drill yet", "epsilon replicates from delta",
            "holds the promotion right", "exit 0");
        open.push(Readers.launch(ReadersConfig.of(SiteConfig.load(sites.writeConfig(DELTA)),
            Set.of(ReaderKind.OUTCOMES, ReaderKind.MARKET_DATA)).conclude()));
        assertThat(askOutcome(1)).isEqualTo(OutcomeStatus.NEW);
    }

    /** Epsilon has the promotion right if delta was paused when the first leader assigned it. */
    private void givePromotionRightToDelta() {
        if (at(0, "status").lines().anyMatch(line -> line.matches("epsilon .*; can be promoted.*"))) {
            assertThat(at(0, "standby pass --to delta --reason first")).endsWith("exit 0");
        }
    }

    private void aDrillProvesOne() {
        final Path record = directory.resolve("drills");
        assertThat(at(DELTA, "promote --drill --record " + record)).contains("two test sessions traded", "exit 0");
        assertThat(at(0, "promote --drill --record " + record)).contains("is a member", "exit 1");
        assertThat(record).content().containsSubsequence("\"proven\":true", "\"proven\":false");
        awaitStatus("can be promoted; last successful drill 2");
    }

    private void theRightIsPassedOn() {
        assertThat(at(EPSILON, "standby pass --site epsilon --to epsilon --reason mine")).contains("only delta");
        assertThat(at(0, "standby pass --to epsilon --reason nearer")).endsWith("exit 0");
        assertThat(at(EPSILON, "promote --force --reason rash")).contains("cluster still has a quorum", "exit 1");
    }

    private void theQuorumIsLost() {
        awaitEqualJournals();
        Stream.of(DELTA, EPSILON).forEach(site -> sites.process(site).kill());
        assertThat(order()).isEqualTo(Reason.NONE);
        Journals.assertEqual(List.of(sites.directory(0), sites.directory(1)), 1);
        Stream.of(0, 1, 2).forEach(site -> sites.process(site).kill());
        Stream.of(DELTA, EPSILON).forEach(sites::start);
        awaitStatus("epsilon replicates from no site", "delta replicates from no site");

        assertThat(at(DELTA, "promote --reason fire")).contains("holds the promotion right (epsilon)", "exit 1");
        assertThat(at(0, "promote --reason fire")).contains("generation 36: members epsilon", "halted", "exit 0");
        assertThat(sites.directory(EPSILON).resolve("promotion-36.txt")).content().contains("keptCommand 1 ");
        assertThat(order()).isEqualTo(Reason.WRONG_STATE);
        assertThat(losses).extracting(Loss::firstCommand, Loss::lastCommand).containsExactly(tuple(2L, 2L));

        assertThat(operator("reopen --plan crypto")).endsWith("exit 0");
        awaitStatus("instruments reopening: {CANCEL_ONLY=1}");
        await("the new state in delta's market data", () -> Stream.of("CANCEL_ONLY", "exit 0")
            .allMatch(run("market-data --seconds 2 --ipc " + sites.aeronDirectory("delta-readers"))::contains));
        assertThat(operator("reopen --steer next")).endsWith("exit 0");
        assertThat(order()).isEqualTo(Reason.NONE);
        assertThat(askOutcome(2)).isEqualTo(OutcomeStatus.REJECTED);
    }

    private void oldMembersReturn() {
        sites.start(0);
        sites.start(1, "seed", "epsilon");
        awaitStatus("SUPERSEDED", "superseded by generation 36, which epsilon began");
        assertThat(at(EPSILON, "promote --planned --members epsilon,alpha --reason back")).contains("or superseded");
        sites.process(0).kill();
        sites.start(0, "seed", "delta");
        Stream.of(0, 1).forEach(sites::awaitReady);
        assertThat(run("journal diff " + sites.directory(0).resolve("evidence-36/journal") + " "
            + sites.directory(0).resolve("journal"))).contains("GenerationStarted", "exit 1");

        awaitEqualJournals();
        assertThat(at(0, "promote --planned --members alpha,beta,epsilon --reason back")).endsWith("exit 0");
        assertThat(order()).isEqualTo(Reason.NONE);
        assertThat(losses).hasSize(1);
    }

    private void aColdStartWaitsForTheStandbys() {
        awaitEqualJournals();
        Stream.of(0, 1, EPSILON).forEach(site -> sites.process(site).kill());
        Stream.of(0, EPSILON).forEach(sites::start);
        await("an outage", () -> at(0, "status --timeout 700")
            .split("OUTAGE: waiting for confirmation from gamma").length > 2);
        assertThat(at(DELTA, "promote --reason impatient")).contains("exit 1");
        assertThat(at(0, "standby override --reason scrapped")).contains("accepted by alpha, epsilon", "exit 0");
        assertThat(order()).isEqualTo(Reason.WRONG_STATE);

        IoUtil.delete(sites.directory(1).toFile(), false);
        awaitStatus("LEADER");
        sites.start(1, "seed", sites.awaitLeader() == 0 ? "alpha" : "epsilon");
        await("a member that lost its disk", () -> sites.process(1).out().contains("CAUGHT_UP beta member=1 role=FOL"));
    }

    private void soDoesAQuorumThatWasAway() {
        final int leader = sites.awaitLeader();
        final List<Integer> away = List.of(leader, leader == 1 ? 0 : 1);
        away.forEach(site -> sites.process(site).signal("STOP"));
        awaitStatus("OUTAGE: waiting");
        away.forEach(site -> sites.process(site).signal("CONT"));
        await("three that wait", () -> at(0, "status --timeout 700").split("OUTAGE: waiting").length > 3);
        assertThat(at(0, "status --timeout 700")).doesNotContain("LEADER");

        sites.start(2);
        assertThat(order()).isEqualTo(Reason.WRONG_STATE);
    }

    private ExchangeClient client(final int participant, final int session, final String secret) {
        final SiteConfig site = SiteConfig.load(sites.writeConfig(0));
        return new ExchangeClient(new ClientConfig().members(render(site.members()))
            .standbys(render(site.standbys().sites())).participant(participant).session(session).secret(secret)
            .aeronDirectory(driver.aeronDirectoryName()).lossListener(losses::add)
            .outcomeListener(new OutcomeListener() {
                @Override
                public void onOutcome(final OutcomeAnswerDecoder answer) {
                    if (answer.result() == QueryResult.LAGGING) {
                        onUnanswered(answer.correlationId());
                    } else {
                        statuses.add(answer.status());
                    }
                }

                @Override
                public void onUnanswered(final long correlationId) {
                    isAsked = false;
                }
            }).listener(new EventListener() {
                @Override
                public void onCommandDecided(final long number, final Reason reason, final long sequence) {
                    outcome = reason;
                }
            }));
    }

    private static String render(final List<SiteMember> some) {
        return some.stream().map(SiteMember::render).collect(Collectors.joining(";"));
    }

    /** A store that is still being made lets the question's time pass. */
    private OutcomeStatus askOutcome(final long number) {
        isAsked = false;
        await("an outcome from a standby", () -> {
            isAsked = isAsked || trader.askOutcome(number) > 0;
            return !statuses.isEmpty();
        });
        return statuses.remove(0);
    }

    private Reason order() {
        return send(trader, new NewOrder().instrument(7).clientOrderId(1, ++orders).limit(5).quantity(1));
    }

    private Reason send(final ExchangeClient client, final Command<?> command) {
        sites.await(() -> "a logon", () -> client.poll() >= 0 && client.submit(command) > 0);
        sites.await(() -> "an answer", () -> client.poll() >= 0 && client.unanswered() == 0);
        return outcome;
    }

    /** A response proves only that a majority has the record; the other sites may still lack it. */
    private void awaitEqualJournals() {
        Journals.assertEqual(Stream.of(0, 1, DELTA, EPSILON).map(sites::directory).toList(), 1);
    }

    private void awaitStatus(final String... words) {
        sites.await(() -> List.of(words) + " in " + at(0, "status"),
            () -> Stream.of(words).allMatch(at(0, "status --timeout 700")::contains));
    }

    private void await(final String what, final BooleanSupplier condition) {
        sites.await(() -> what, () -> trader.poll() >= 0 && condition.getAsBoolean());
    }

    private String operator(final String words) {
        return at(0, words + " --as-session 1 --reason routine --credentials-file " + directory.resolve("auth"));
    }

    private String at(final int site, final String words) {
        return run(words + " --config " + sites.writeConfig(site));
    }

    private static String run(final String words) {
        return Commands.run(words);
    }
}
