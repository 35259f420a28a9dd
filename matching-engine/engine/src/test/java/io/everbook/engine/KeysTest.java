package io.everbook.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.Balances;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineKey;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.Explain;
import io.everbook.api.KeyRight;
import io.everbook.api.LogOutParticipant;
import io.everbook.api.MassCancel;
import io.everbook.api.MoveLeader;
import io.everbook.api.NewOrder;
import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.api.RequireApproval;
import io.everbook.api.RevokeKey;
import io.everbook.api.SetQuota;
import io.everbook.api.Transfer;
import io.everbook.engine.rules.Rule;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigInteger;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.everbook.engine.EngineRig.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Keys, quotas and approvals as state. The engine is made anew from a snapshot after every command.
 */
class KeysTest {
    private static final EngineConfig CONFIG =
        EngineConfig.builder().logicVersion(3).maxOrders(64).conclude().amongSites();
    private static final int ALICE = 2;
    private static final int BOB = 3;
    private static final int ENROLLER = 9;
    private static final int CUSTOMER = 1_000_000;
    private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final EngineRig rig = new EngineRig(CONFIG).readyToTrade();
    private int proofs;
    private long connection = 1_000;

    @Test
    void shouldBeUnknownToOlderRulesAndToAnEmbeddedExchange() {
        for (final EngineConfig config : List.of(CONFIG.beginningWith(2), EngineConfig.defaults().beginningWith(3))) {
            final EngineRig older = new EngineRig(config).readyToTrade();
            assertThat(older.send(OPERATOR, key(10, "desk"))).singleElement().asString().endsWith("UNKNOWN_TEMPLATE");
            assertThat(older.engine().access()).isSameAs(AccessView.NONE);
        }
    }

    @Test
    void shouldOpenTheSessionsAndRolesThatAKeyNames() {
        send(key(10, "desk"));
        send(key(10, "one").sessions(102));
        send(key(10, "risk").rights(KeyRight.RISK));
        send(key(10, "reader").rights(KeyRight.DROP_COPY, KeyRight.STATUS));
        send(key(10, "gateway").rights(KeyRight.TRADER, KeyRight.GATEWAY));

        assertThat(opened(10, "desk")).containsExactly(101, 102);
        assertThat(opened(10, "one")).containsExactly(102);
        assertThat(opened(10, "risk")).containsExactly(103);
        assertThat(opened(10, "reader")).isEmpty();
        assertThat(opened(10, "gateway")).containsExactly(101, 102, 201);
        assertThat(send(201, EngineRig.limit(1, Side.BUY, 100, 10))).singleElement().asString().contains("ACCEPTED");
    }

    @Test
    void shouldOpenAPriceFeedsSessionOnlyWithItsOwnRight() {
        final DefineSession feed = new DefineSession().newSession(104).participant(10).trader(false).prices(true);
        assertThat(send(1, feed)).last().asString().contains("INVALID_FIELD");
        upgradeToVersion7();
        assertThat(send(1, feed.trader(true))).last().asString().contains("INVALID_COMBINATION");
        send(feed.trader(false));
        send(key(10, "desk").rights(KeyRight.TRADER));
        send(key(10, "feed").rights(KeyRight.PRICES));
        rig.engine(SnapshotCopy.of(rig.engine(), CONFIG));

        assertThat(opened(10, "desk")).containsExactly(101, 102);
        assertThat(opened(10, "feed")).containsExactly(104);
    }

    @Test
    void shouldOpenSessionsThatMoveMoneyOnlyWithRightsGivenSinceLogicVersion7() {
        send(key(10, "early").rights(KeyRight.TRADER, KeyRight.CUSTODY, KeyRight.WITHDRAW));
        upgradeToVersion7();
        rig.session(104, 10, EngineRig.CUSTODY, 4);
        rig.session(105, 10, EngineRig.WITHDRAW, 4);
        rig.session(106, 10, EngineRig.WITHDRAW | EngineRig.TRADER, 4);
        send(key(10, "desk").rights(KeyRight.TRADER, KeyRight.DROP_COPY, KeyRight.STATUS));
        send(key(10, "wallet").rights(KeyRight.CUSTODY));
        send(key(10, "treasurer").rights(KeyRight.WITHDRAW));
        send(key(10, "both").rights(KeyRight.TRADER, KeyRight.WITHDRAW));

        assertThat(opened(10, "early")).containsExactly(101, 102);
        assertThat(opened(10, "desk")).containsExactly(101, 102);
        assertThat(opened(10, "wallet")).containsExactly(104);
        assertThat(opened(10, "treasurer")).containsExactly(105);
        assertThat(opened(10, "both")).containsExactly(101, 102, 105, 106);
    }

    @Test
    void shouldGiveAGatewaysNewSessionsAWindowOfIdsSinceLogicVersion4() {
        final NewOrder order = EngineRig.limit(1, Side.BUY, 100, 10).timeInForce(TimeInForce.IOC);
        send(key(10, "gateway").rights(KeyRight.TRADER, KeyRight.GATEWAY));
        send(key(10, "desk"));
        logOn(10, "gateway", 101);
        send(101, order);
        rig.open(500, Genesis.SITES);
        IntStream.range(0, 3).forEach(member -> rig.report(500, member, 4));
        send(new ChangeLogicVersion().logicVersion(4));
        logOn(10, "gateway", 101);
        logOn(10, "desk", 102);
        logOn(10, "gateway", 201);
        Stream.of(101, 102, 201).forEach(session -> send(session, order));

        assertThat(Stream.of(101, 102, 201).map(session -> outcome(session, order)))
            .containsExactly("EXPIRED", "EXPIRED", "DUPLICATE_CLIENT_ORDER_ID");
    }

    @ParameterizedTest
    @ValueSource(strings = {"revoked", "changed", "expired"})
    void shouldEndAKeysConnectionsWithIt(final String how) {
        send(key(10, "desk").expireTimeNs(5_000));
        send(new ChangeSession().targetSession(101).cancelOnDisconnect());
        final int id = idOf(10, "desk");
        logOn(10, "desk", 101);
        send(101, EngineRig.limit(1, Side.BUY, 100, 10));
        assertThat(rig.timeAdvanced(4_999)).isEmpty();

        final List<String> events = switch (how) {
            case "revoked" -> send(OPERATOR, new RevokeKey().participant(10).name("DESK"));
            case "changed" -> send(OPERATOR, key(10, "desk"));
            default -> rig.timeAdvanced(rig.engine().nextDueNs());
        };

        assertThat(events.get(0)).startsWith("101 ").contains("DISCONNECTED");
        assertThat(rig.sendAs(connection, 101, 2, EngineRig.cancel(1)).get(0)).endsWith("NOT_LOGGED_ON");
        assertThat(rig.logon(connection, 101).get(0)).endsWith("WRONG_CREDENTIALS");
        rig.open(++connection, 10, id);
        assertThat(rig.engine().isOpen(connection)).as("one that the leader let in just before").isFalse();
        assertThat(rig.engine().connectionOf(102)).as("by another key").isEqualTo(102);
        assertThat(SnapshotCopy.of(rig.engine(), CONFIG).nextDueNs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepPostponedExpiriesInASnapshot() {
        final EngineConfig config = CONFIG.beginningWith(7);
        final EngineRig busy = new EngineRig(config).readyToTrade();
        final int keys = 15_000;
        for (int i = 0; i < keys; i++) {
            busy.define(100 + i / 50);
            busy.send(OPERATOR, key(100 + i / 50, "k" + i).expireTimeNs(5_000));
        }
        busy.open(connection, 100 + (keys - 1) / 50, keys);
        busy.timeAdvanced(5_000);
        assertThat(busy.engine().isOpen(connection)).as("beyond the budget of one record").isTrue();

        busy.engine(SnapshotCopy.of(busy.engine(), config));
        IntStream.range(0, 10).forEach(record -> busy.timeAdvanced(5_000));

        assertThat(busy.engine().isOpen(connection)).isFalse();
    }

    @Test
    void shouldRevokeWhatTheConfigurationHas() {
        send(key(10, "desk"));
        logOn(10, "desk", 101);

        assertThat(send(revoke(10, "auth"))).isEqualTo("DONE");

        rig.open(++connection, 10);
        assertThat(rig.engine().isOpen(connection)).isFalse();
        assertThat(loggedOn()).containsExactly(OPERATOR, 101, 201);
        assertThat(send(revoke(10, "auth"))).isEqualTo("UNKNOWN_KEY");
    }

    @Test
    void shouldLogOutAllButTheSender() {
        send(new LogOutParticipant().participant(10));
        send(new LogOutParticipant().participant(1));

        assertThat(loggedOn()).containsExactly(OPERATOR, 201);
    }

    @Test
    void shouldNameWhatIsWrongAndChangeNothing() {
        final DefineKey first = key(10, "desk");
        send(first);
        final AccessView before = rig.engine().access();

        assertThat(Stream.of(key(10, ""), key(10, "Auth"), key(10, "a b"), key(10, "a").proof("ab".repeat(32)),
            key(10, "a").rights(), key(10, "a").expireTimeNs(1), key(10, "a").expireTimeNs(-1),
            key(10, "a").networks("example.org"), key(10, "a").networks("10.0.0.256"),
            key(10, "a").networks("10.0.0.0/33"), key(10, "a").networks("10.0.0.1,"),
            key(10, "a").networks("1:2:3:4::5:6:7:8"), new SetQuota().participant(10).messages(-1),
            approval(new NewOrder()), approval(new Explain()), new RequireApproval().commandTemplate(60_000))
            .map(this::send)).containsOnly("INVALID_FIELD");
        assertThat(Stream.of(key(99, "a"), revoke(99, "a"), new SetQuota().participant(99),
            new LogOutParticipant().participant(Genesis.SITES)).map(this::send)).containsOnly("UNKNOWN_PARTICIPANT");
        assertThat(send(key(10, "a").sessions(999))).isEqualTo("UNKNOWN_SESSION");
        assertThat(send(key(10, "a").sessions(201))).isEqualTo("INVALID_COMBINATION");
        assertThat(send(key(10, "a").sessions(103))).isEqualTo("INVALID_COMBINATION");
        assertThat(send(first.name("twin"))).isEqualTo("ALREADY_DEFINED");
        assertThat(rig.engine().access()).isEqualTo(before);
    }

    @Test
    void shouldKeepEveryFieldAndBoundTheKeys() {
        send(new SetQuota().participant(10).connections(1).messages(2).questions(3));
        send(key(10, "desk@firm").sessions(101, 102).networks("10.0.0.0/8,fd00::/8,::1").expireTimeNs(9_000));

        assertThat(rig.engine().access().keys()).containsExactly(new ParticipantKey(1, 10, "desk@firm",
            "ed25519:" + "0".repeat(63) + 1, 1, List.of(101, 102), "10.0.0.0/8,fd00::/8,::1", 9_000));
        assertThat(rig.engine().access().firms()).contains(new AccessView.Firm(10, false, new Quota(1, 2, 3)));
        assertThat(IntStream.range(1, 64).mapToObj(i -> send(key(10, "k" + i)))).containsOnly("DONE");
        assertThat(send(key(10, "more"))).isEqualTo("TOO_MANY");
        assertThat(send(key(10, "k1"))).isEqualTo("DONE");
    }

    @Test
    void shouldNeverLockTheOperatorOut() {
        assertThat(send(revoke(1, "auth"))).isEqualTo("WOULD_LOCK_OUT");
        assertThat(send(new SetQuota().participant(1).connections(1))).isEqualTo("WOULD_LOCK_OUT");
        person(ALICE, "alice", HOUR_NS);
        assertThat(outcome(ALICE, revoke(1, "auth"))).as("her key expires").isEqualTo("WOULD_LOCK_OUT");
        person(BOB, "bob", 0);
        assertThat(send(approval(new MoveLeader()))).isEqualTo("WOULD_LOCK_OUT");

        assertThat(outcome(ALICE, revoke(1, "auth"))).isEqualTo("DONE");
        assertThat(outcome(ALICE, revoke(1, "alice"))).isEqualTo("WOULD_LOCK_OUT");
        assertThat(outcome(ALICE, revoke(1, "bob"))).isEqualTo("WOULD_LOCK_OUT");
        assertThat(outcome(ALICE, key(1, "bob"))).isEqualTo("WOULD_LOCK_OUT");
        assertThat(outcome(ALICE, key(1, "bob").rights(KeyRight.SYSTEM))).isEqualTo("DONE");
    }

    @Test
    void shouldCarryOutWhatTwoPersonsSend() {
        requireTwoForDeposits();

        assertThat(send(deposit(100))).as("by no person's key").isEqualTo("NOT_AUTHORISED");
        assertThat(send(ALICE, deposit(100)))
            .containsExactly("2 BY 1 alice", "2 REJECTED #1 template 43 i0 o- c0 AWAITS_APPROVAL");
        assertThat(outcome(ALICE, deposit(100))).as("herself again").isEqualTo("AWAITS_APPROVAL");
        assertThat(outcome(BOB, deposit(101))).as("another amount").isEqualTo("AWAITS_APPROVAL");
        assertThat(rig.engine().balance(5, 1)).isZero();

        assertThat(send(BOB, deposit(100)).get(0)).isEqualTo("3 BY 1 bob alice");
        assertThat(outcome(BOB, deposit(100))).as("once").isEqualTo("AWAITS_APPROVAL");
        rig.time(2 * HOUR_NS);
        assertThat(outcome(ALICE, deposit(100))).as("too late").isEqualTo("AWAITS_APPROVAL");
        assertThat(rig.engine().balance(5, 1)).isEqualTo(100);
    }

    @Test
    void shouldRequireTwoPersonsForACorrectionWithAnIdInBothDirections() {
        upgradeToVersion7();
        requireTwoForDeposits();
        final Transfer credit = transfer(Balances.CORRECTIONS_ACCOUNT, 5).amount(100);

        assertThat(send(credit)).isEqualTo("NOT_AUTHORISED");
        assertThat(outcome(ALICE, credit)).isEqualTo("AWAITS_APPROVAL");
        Stream.of(BOB, ALICE, BOB).forEach(person -> send(person, credit));
        assertThat(outcome(ALICE, transfer(5, Balances.CORRECTIONS_ACCOUNT).amount(10))).isEqualTo("AWAITS_APPROVAL");
        send(ALICE, transfer(5, Balances.FEE_ACCOUNT).amount(1));

        assertThat(rig.engine().balance(5, 1)).isEqualTo(99);
    }

    @Test
    void shouldHoldOnlyTheOperatorsMassCancelForApproval() {
        final MassCancel cancel = new MassCancel().targetSession(101);
        person(ALICE, "alice", 0);
        person(BOB, "bob", 0);
        assertThat(send(approval(cancel))).isEqualTo("INVALID_FIELD");
        upgradeToVersion7();
        send(approval(cancel));

        assertThat(outcome(ALICE, cancel)).isEqualTo("AWAITS_APPROVAL");
        assertThat(Stream.of(101, 103, BOB).map(session -> outcome(session, cancel))).containsOnly("MASS_CANCELLED");
    }

    @Test
    void shouldLetNobodyBeHisOwnSecondPerson() {
        person(4, "carol", 0);
        requireTwoForDeposits();
        send(4, deposit(100));

        assertThat(outcome(ALICE, key(1, "alias").rights(KeyRight.SYSTEM))).isEqualTo("AWAITS_APPROVAL");
        assertThat(outcome(ALICE, approval(deposit(1)).required(false))).isEqualTo("AWAITS_APPROVAL");
        assertThat(outcome(ALICE, revoke(1, "carol"))).as("a stolen key goes at once").isEqualTo("DONE");
        assertThat(outcome(ALICE, deposit(100))).as("and what it proposed").isEqualTo("AWAITS_APPROVAL");
        assertThat(outcome(ALICE, revoke(1, "bob"))).isEqualTo("WOULD_LOCK_OUT");
        assertThat(outcome(BOB, approval(deposit(1)).required(false))).isEqualTo("DONE");
        assertThat(rig.engine().access().approvals()).isEmpty();
    }

    @Test
    void shouldDropAProposalWhenItsKeyExpires() {
        person(4, "carol", 5_000);
        requireTwoForDeposits();
        send(4, deposit(100));
        send(4, deposit(20));

        rig.time(4_999);
        send(ALICE, deposit(100));
        rig.time(5_000);

        assertThat(outcome(ALICE, deposit(20))).isEqualTo("AWAITS_APPROVAL");
        assertThat(rig.engine().balance(5, 1)).isEqualTo(100);
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldAnswerChangedBytesAndGoOnAsItsSnapshotDoes() {
        final long seed = Long.getLong("everbook.seed", 20);
        final SplittableRandom random = new SplittableRandom(seed);
        person(ALICE, "alice", 0);
        for (int i = 0; i < 3_000; i++) {
            final String name = "k" + random.nextInt(8);
            final Command<?> command = List.of(key(10, name).networks("::1").expireTimeNs(1_000 + i + 20),
                revoke(10, name), new SetQuota().participant(10), new LogOutParticipant().participant(10),
                approval(deposit(1)), new Explain()).get(random.nextInt(6));
            final int length = command.encode(rig.command, 0, 1, ALICE, rig.nextNumber(ALICE), 0);
            rig.command.putByte(random.nextInt(48, length), (byte) random.nextInt());
            final MatchingEngine original = rig.engine();
            rig.engine(SnapshotCopy.of(original, CONFIG));
            final List<Object> ofCopy = List.of(rig.time(1_000 + i).raw(connection, length), rig.engine().fullHash());
            rig.engine(original);

            assertThat(List.of(rig.raw(connection, length), original.fullHash())).as("step %d, seed %d", i, seed)
                .isEqualTo(ofCopy);
        }
    }

    @Test
    void shouldAcceptHmacKeysSinceLogicVersion7AndOnlyWithCustomersRights() {
        final DefineKey key = key(10, "bot").proof("hmac:01234567:" + "a".repeat(32));
        assertThat(send(key)).isEqualTo("INVALID_FIELD");
        upgradeToVersion7();
        assertThat(send(key)).isEqualTo("DONE");
        assertThat(send(key.rights(KeyRight.SYSTEM))).isEqualTo("INVALID_FIELD");
    }

    @Test
    @Rule("ENR-1")
    void shouldEnrolACustomerInOneCommandUnderDualControlAndHideItFromSites() {
        addEnroller();
        requireTwoForDeposits();
        final AccessView before = rig.engine().access();
        final byte[] definitions = new DefinitionPage(rig.engine(), 0).bytes();
        rig.send(ENROLLER, key(CUSTOMER, "api").memo(new byte[3]));
        assertThat(rig.engine().access()).isSameAs(before);

        assertThat(outcome(ENROLLER, key(CUSTOMER, "API"))).isEqualTo("ALREADY_DEFINED");
        assertThat(outcome(ENROLLER, key(CUSTOMER, "second"))).isEqualTo("DONE");
        assertThat(outcome(ENROLLER, revoke(CUSTOMER, "api"))).isEqualTo("DONE");
        assertThat(rig.engine().venue().session(CUSTOMER))
            .isEqualTo(new VenueView.SessionTerms(CUSTOMER, EngineRig.TRADER, CUSTOMER, false, -1, false));
        assertThat(rig.engine().access()).isEqualTo(before);
        assertThat(new DefinitionPage(rig.engine(), 0).bytes()).isEqualTo(definitions);
        rig.open(++connection, CUSTOMER, rig.engine().venue().key(CUSTOMER, "second").id());
        assertThat(rig.engine().isOpen(connection)).isFalse();
    }

    @Test
    @Rule("ENR-1")
    void shouldConfineAnEnrolSessionToRetailCustomers() {
        addEnroller();
        send(new DefineParticipant().participant(CUSTOMER + 1));
        send(key(CUSTOMER + 1, "desk"));
        send(new DefineAccount().account(CUSTOMER + 2).participant(10));
        send(new DefineSession().newSession(CUSTOMER + 3).participant(10));

        for (final Command<?> command : List.of(key(1, "api"), key(CUSTOMER - 1, "api"), key(CUSTOMER + 1, "api"),
            key(CUSTOMER + 2, "api"), key(CUSTOMER + 3, "api"), revoke(CUSTOMER + 1, "desk"), revoke(10, "auth"),
            key(CUSTOMER, "api").sessions(101), key(CUSTOMER, "api").rights(KeyRight.TRADER, KeyRight.GATEWAY),
            key(CUSTOMER, "api").rights(KeyRight.SYSTEM), key(CUSTOMER, "api").rights(KeyRight.WITHDRAW))) {
            assertThat(outcome(ENROLLER, command)).isEqualTo("NOT_AUTHORISED");
        }
        assertThat(rig.engine().venue().session(CUSTOMER)).isNull();
        assertThat(send(new DefineSession().newSession(8).participant(1).enrol(true))).isEqualTo("INVALID_COMBINATION");
        assertThat(send(key(10, "memo").memo(new byte[3]))).isEqualTo("MESSAGE_TOO_LONG");
    }

    @Test
    void shouldRejectEveryEncodingOfAKeyOfSmallOrderSinceLogicVersion8() {
        final BigInteger p = BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));
        final BigInteger ofOrder8 =
            new BigInteger("2707385501144840649318225287225658788936804267575313519463743609750303402022");
        final List<DefineKey> weak = Stream.of(BigInteger.ZERO, BigInteger.ONE, p.subtract(BigInteger.ONE), p,
                p.add(BigInteger.ONE), ofOrder8, p.subtract(ofOrder8)).flatMap(y -> Stream.of(y, y.setBit(255)))
            .map(point -> IntStream.range(0, 32).mapToObj(i -> "%02x".formatted(point.shiftRight(8 * i).byteValue()))
                .reduce("ed25519:", String::concat)).map(proof -> key(10, "weak").proof(proof)).toList();

        upgradeToVersion7();
        assertThat(weak.stream().map(this::send)).containsOnly("DONE");
        IntStream.range(0, 3).forEach(member -> rig.report(500, member, 8));
        send(new ChangeLogicVersion().logicVersion(8));
        assertThat(weak.stream().map(this::send)).containsOnly("INVALID_FIELD");
        assertThat(send(revoke(10, "weak"))).isEqualTo("DONE");
    }

    private void addEnroller() {
        upgradeToVersion7();
        rig.session(ENROLLER, 1, EngineRig.ENROL, 4);
    }

    private void upgradeToVersion7() {
        rig.open(500, Genesis.SITES);
        IntStream.range(0, 3).forEach(member -> rig.report(500, member, 7));
        IntStream.rangeClosed(4, 7).forEach(version -> send(new ChangeLogicVersion().logicVersion(version)));
    }

    private void requireTwoForDeposits() {
        person(ALICE, "alice", 0);
        person(BOB, "bob", 0);
        send(new DefineAccount().account(5).participant(10));
        assertThat(send(approval(deposit(1)))).isEqualTo("DONE");
    }

    private void person(final int session, final String name, final long expireTimeNs) {
        rig.session(session, 1, EngineRig.SYSTEM, 4);
        send(key(1, name).rights(KeyRight.SYSTEM).expireTimeNs(expireTimeNs));
        logOn(1, name, session);
    }

    private void logOn(final int participant, final String name, final int session) {
        rig.open(++connection, participant, idOf(participant, name));
        rig.logon(connection, session);
    }

    private List<Integer> opened(final int participant, final String name) {
        rig.open(++connection, participant, idOf(participant, name));
        sessions().forEach(session -> rig.logon(connection, session));
        return sessions().filter(session -> rig.engine().connectionOf(session) == connection).toList();
    }

    private List<Integer> loggedOn() {
        return sessions().filter(session -> rig.engine().connectionOf(session) != 0).toList();
    }

    private Stream<Integer> sessions() {
        return rig.engine().access().seats().stream().map(AccessView.Seat::session);
    }

    private int idOf(final int participant, final String name) {
        return rig.engine().access().keys().stream()
            .filter(key -> key.participant() == participant && key.name().equals(name)).findFirst().orElseThrow().id();
    }

    private String send(final Command<?> command) {
        return outcome(OPERATOR, command);
    }

    private String outcome(final int session, final Command<?> command) {
        final List<String> events = send(session, command);
        final String[] last = events.get(events.size() - 1).split(" ");
        return last["REJECTED".equals(last[1]) ? last.length - 1 : 1];
    }

    private List<String> send(final int session, final Command<?> command) {
        final List<String> events = rig.send(session, command);
        rig.engine(SnapshotCopy.of(rig.engine(), CONFIG));
        return events;
    }

    private DefineKey key(final int participant, final String name) {
        return new DefineKey().participant(participant).name(name).proof("ed25519:%064d".formatted(++proofs));
    }

    private static RevokeKey revoke(final int participant, final String name) {
        return new RevokeKey().participant(participant).name(name);
    }

    private static RequireApproval approval(final Command<?> of) {
        return new RequireApproval().commandTemplate(of.templateId());
    }

    private static Transfer transfer(final int from, final int to) {
        return new Transfer().requestId(new UUID(0, 1)).fromAccount(from).toAccount(to).asset(1);
    }

    private static AdjustBalance deposit(final long amount) {
        return new AdjustBalance().account(5).asset(1).deposit(amount);
    }
}
