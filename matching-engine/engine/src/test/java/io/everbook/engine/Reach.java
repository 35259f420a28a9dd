package io.everbook.engine;

import io.everbook.api.AdjustBalance;
import io.everbook.api.AssignCalendar;
import io.everbook.api.AwaitSafe;
import io.everbook.api.Bytes32;
import io.everbook.api.CancelWithdrawal;
import io.everbook.api.ChangeInstrumentTerms;
import io.everbook.api.ChangeLogicVersion;
import io.everbook.api.ChangePolicy;
import io.everbook.api.ChangeSetting;
import io.everbook.api.ClaimWithdrawal;
import io.everbook.api.CloseAccount;
import io.everbook.api.Command;
import io.everbook.api.CommitWithdrawal;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineAsset;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineKey;
import io.everbook.api.Deposit;
import io.everbook.api.Explain;
import io.everbook.api.ExtensionCommand;
import io.everbook.api.ProtectMarketMaker;
import io.everbook.api.QueryChannel;
import io.everbook.api.RaiseLimits;
import io.everbook.api.Remark;
import io.everbook.api.Reopen;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.ResumeChannel;
import io.everbook.api.ReverseDeposit;
import io.everbook.api.RevokeKey;
import io.everbook.api.SetBustWindow;
import io.everbook.api.SetHolidays;
import io.everbook.api.SetName;
import io.everbook.api.SetOrderLimits;
import io.everbook.api.SetSafety;
import io.everbook.api.SetWithdrawalLimit;
import io.everbook.api.SettleWithdrawal;
import io.everbook.api.SteerReopening;
import io.everbook.api.Transfer;
import io.everbook.api.Withdrawal;
import io.everbook.engine.SentCommands.Whom;
import io.everbook.engine.policy.RegisteredPolicies;
import io.everbook.engine.reference.CommandBytes;
import io.everbook.protocol.ChangePolicyDecoder;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.PolicyKind;
import io.everbook.protocol.SafetyLevel;
import io.everbook.protocol.SettingKey;
import io.everbook.protocol.Side;
import io.everbook.protocol.Steering;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import static io.everbook.engine.EngineRig.OPERATOR;
import static io.everbook.engine.EngineRig.limit;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whom a role alone reaches with a command, found out by sending it, each time to an exchange that has heard nothing of
 * the kind before.
 */
final class Reach {
    static final String NOBODY = "";
    private static final String OWN = "own";
    private static final String FIRM = "firm";
    private static final String TIGHTEN = "tighten";
    private static final String ALL = "all";
    /** A wallet service is not told that another channel's withdrawal exists. */
    private static final List<String> REFUSALS =
        List.of("NOT_AUTHORISED", "NOT_OWNER", "UNKNOWN_TEMPLATE", "UNKNOWN_WITHDRAWAL");

    private static final long SITES = 500;
    private static final int SENDER = 110;
    private static final int WALLET = 310;
    private static final Whom ITSELF = new Whom(SENDER, 10, 5, 0);
    private static final Whom COLLEAGUE = new Whom(101, 10, 5, 0);
    private static final Whom STRANGER = new Whom(201, 20, 6, 0);

    private final String command;
    private final int template;
    private final int role;
    private final int logicVersion;

    Reach(final String command, final int template, final int role, final int logicVersion) {
        this.command = command;
        this.template = template;
        this.role = role;
        this.logicVersion = logicVersion;
    }

    @Override
    public String toString() {
        if (SentCommands.CONCERNING.containsKey(command)) {
            return widest(SentCommands.CONCERNING.get(command).compose(this::withOrder));
        }
        if (SentCommands.OWN.containsKey(command)) {
            return passes(SentCommands.OWN.get(command)) ? OWN : NOBODY;
        }
        if (SentCommands.MARKET.containsKey(command)) {
            return passes(SentCommands.MARKET.get(command)) ? ALL : NOBODY;
        }
        if (SentCommands.OF_SITES.containsKey(command)) {
            return passes(SentCommands.OF_SITES.get(command)) ? ALL : reachesCustomers() ? "retail" : NOBODY;
        }
        return switch (command) {
            case "ChangeInstrumentTerms" ->
                passes(new ChangeInstrumentTerms().instrument(SentCommands.INSTRUMENT)) ? ALL : NOBODY;
            case "Reopen" -> passes(new Reopen().instrument(SentCommands.INSTRUMENT)
                .step(InstrumentState.CONTINUOUS, 0)) ? ALL : NOBODY;
            case "SteerReopening" -> passes(new SteerReopening().steering(Steering.OUTAGE)) ? ALL : NOBODY;
            case "LostCommand" -> exchange().lost(SENDER).get(0).endsWith("LOST") ? OWN : NOBODY;
            case "GenerationStarted" -> isTaken(exchange().generation(SENDER, 35, false)) ? ALL : NOBODY;
            case "SiteDecree" -> isTaken(exchange().decree(SENDER, DecreeKind.OUTAGE, decree -> { })) ? ALL : NOBODY;
            case "ProtectMarketMaker" -> widest(
                whom -> new ProtectMarketMaker().instrument(SentCommands.INSTRUMENT).targetSession(whom.session()));
            case "Remark" -> passes(new Remark()) ? OWN : NOBODY;
            case "RaiseLimits" -> passes(new RaiseLimits()) ? ALL : NOBODY;
            case "DefineAsset" -> passes(new DefineAsset().asset(9)) ? ALL : NOBODY;
            case "SetOrderLimits" -> passes(new SetOrderLimits().instrument(SentCommands.INSTRUMENT)) ? ALL : NOBODY;
            case "CloseAccount" -> passes(new CloseAccount().account(STRANGER.account())) ? ALL : NOBODY;
            case "SetBustWindow" -> passes(new SetBustWindow()) ? ALL : NOBODY;
            case "ChangeSetting" -> passes(new ChangeSetting().key(SettingKey.MAX_LIVE_ORDERS)) ? ALL : NOBODY;
            case "SetName" -> passes(new SetName().kind(NameKind.ACCOUNT).id(STRANGER.account())) ? ALL : NOBODY;
            case "DefineCalendar" -> passes(CalendarTest.tradingDay()) ? ALL : NOBODY;
            case "SetHolidays" -> {
                final EngineRig exchange = exchange();
                exchange.send(OPERATOR, CalendarTest.tradingDay());
                yield isTaken(exchange.send(SENDER, new SetHolidays().calendar(1))) ? ALL : NOBODY;
            }
            case "AssignCalendar" -> passes(new AssignCalendar().instrument(SentCommands.INSTRUMENT)) ? ALL : NOBODY;
            case "ExtensionCommand" -> ofExtension(ExtensionCommand.of(AnyRole.ID, role));
            case "ExtensionAdminCommand" -> ofExtension(ExtensionCommand.administrative(AnyRole.ID, role));
            case "Explain" -> passes(new Explain().text("why")) ? OWN : NOBODY;
            case "ChangeLogicVersion" ->
                passes(new ChangeLogicVersion().logicVersion(logicVersion + 1)) ? ALL : NOBODY;
            case "Logon" -> isTaken(exchange().logon(SENDER, SENDER)) ? OWN : NOBODY;
            case "TestRequest" -> isTaken(exchange().testRequest(SENDER, SENDER)) ? OWN : NOBODY;
            default -> ofMoney();
        };
    }

    /** The id of an order depends on the logic version. */
    private Whom withOrder(final Whom whom) {
        final Map<Integer, Long> orders = new HashMap<>();
        exchange().engine().venue().forEachOrder(order -> orders.put(order.session(), order.orderId()));
        return new Whom(whom.session(), whom.participant(), whom.account(), orders.getOrDefault(whom.session(), 0L));
    }

    private String ofExtension(final ExtensionCommand sent) {
        final EngineRig exchange = exchange();
        for (int member = 0; member < 3; member++) {
            exchange.report(SITES, member, logicVersion + 1, RegisteredPolicies.hash(PolicyKind.EXTENSION, "ANY"));
        }
        exchange.send(OPERATOR, new ChangePolicy().extension("ANY"));
        if (!isTaken(exchange.send(SENDER, sent.account(COLLEAGUE.account())))) {
            return NOBODY;
        }
        final List<String> events = exchange.send(SENDER, sent.account(STRANGER.account()));
        return events.get(events.size() - 1).endsWith("UNKNOWN_ACCOUNT") ? FIRM : ALL;
    }

    private boolean reachesCustomers() {
        final EngineRig exchange = exchange();
        final boolean enrols = isTaken(exchange.send(SENDER,
            new DefineKey().participant(1_000_000).name("api").proof("ed25519:" + "1".repeat(64))));
        return enrols && ("DefineKey".equals(command) || "RevokeKey".equals(command)
            && isTaken(exchange.send(SENDER, new RevokeKey().participant(1_000_000).name("api"))));
    }

    private String ofMoney() {
        return switch (command) {
            case "SetSafety" -> passes(new SetSafety().level(SafetyLevel.DISK)) ? ALL : NOBODY;
            case "AwaitSafe" -> passes(new AwaitSafe()) ? OWN : NOBODY;
            case "SetWithdrawalLimit" -> passes(new SetWithdrawalLimit().asset(1)) ? ALL : NOBODY;
            case "DefineChannel" -> widest(whom -> new DefineChannel().channel(1).custodySession(WALLET));
            case "QueryChannel" -> widest(whom -> new QueryChannel().channel(whom.session()));
            case "ResumeChannel" -> widest(whom -> new ResumeChannel().channel(whom.session()).lastEntry(1));
            case "Deposit" ->
                widest(whom -> new Deposit().channel(whom.session()).entry(2).account(6).asset(1).amount(1));
            case "ReverseDeposit" -> widest(whom ->
                new ReverseDeposit().channel(whom.session()).entry(2).deposit(1).account(6).asset(1).amount(1));
            case "RequestWithdrawal" -> widest(whom -> new RequestWithdrawal().terms(terms(whom, 3)));
            case "CancelWithdrawal" ->
                widest(whom -> new CancelWithdrawal().account(whom.account()).requestId(new UUID(whom.session(), 1)));
            case "CommitWithdrawal" -> widest(whom -> new CommitWithdrawal().terms(terms(whom, 1)));
            case "ClaimWithdrawal" -> widest(whom -> new ClaimWithdrawal().entry(2).terms(terms(whom, 1)));
            case "SettleWithdrawal" -> widest(whom -> new SettleWithdrawal().channel(whom.session()).entry(2).claim(1));
            case "Transfer" -> widest(whom -> new Transfer().requestId(new UUID(0, 1)).fromAccount(whom.account())
                .toAccount(whom.session()).asset(1).amount(1));
            default -> isTaken(blank(exchange())) ? ALL : NOBODY;
        };
    }

    private static Withdrawal terms(final Whom whom, final long id) {
        return new Withdrawal(
            new UUID(whom.session(), id), whom.account(), 1, 1, 0, whom.session(), Bytes32.parse("address"));
    }

    /** Each whom gets a channel and a second account under its session's id, and a held and a claimed withdrawal. */
    private void addChannels(final EngineRig rig) {
        rig.session(WALLET, 10, EngineRig.CUSTODY, 4);
        for (final Whom whom : List.of(ITSELF, COLLEAGUE, STRANGER)) {
            final int wallet = whom == ITSELF && role == EngineRig.CUSTODY ? SENDER : WALLET;
            rig.send(OPERATOR, new DefineAccount().account(whom.session()).participant(whom.participant()));
            rig.send(OPERATOR, new AdjustBalance().account(whom.account()).asset(1).deposit(100));
            rig.send(OPERATOR, new DefineChannel().channel(whom.session()).custodySession(wallet));
            rig.send(wallet, new ResumeChannel().channel(whom.session()));
            rig.send(OPERATOR, new RequestWithdrawal().terms(terms(whom, 1)));
            rig.send(wallet, new ClaimWithdrawal().entry(1).terms(terms(whom, 2)));
        }
    }

    private String widest(final Function<Whom, Command<?>> concerning) {
        if (passes(concerning.apply(STRANGER))) {
            return undoes(STRANGER) ? ALL : TIGHTEN;
        }
        if (passes(concerning.apply(COLLEAGUE))) {
            return undoes(COLLEAGUE) ? FIRM : TIGHTEN;
        }
        return passes(concerning.apply(ITSELF)) ? OWN : NOBODY;
    }

    private boolean undoes(final Whom whom) {
        if (!SentCommands.UNDOING.containsKey(command)) {
            return true;
        }
        final EngineRig exchange = exchange();
        exchange.send(OPERATOR, SentCommands.CONCERNING.get(command).apply(whom));
        return isTaken(exchange.send(SENDER, SentCommands.UNDOING.get(command).apply(whom)));
    }

    private boolean passes(final Command<?> sent) {
        return isTaken(exchange().send(SENDER, sent));
    }

    /** What is refused for another reason than the sender's rights tells nothing of them. */
    private boolean isTaken(final List<String> events) {
        final String last = events.isEmpty() ? "" : events.get(events.size() - 1);
        final boolean refused = REFUSALS.stream().anyMatch(last::endsWith);
        if (!refused) {
            assertThat(last).as(command).doesNotContain("REJECTED", "REFUSED");
        }
        return !refused;
    }

    /** A command of which a session could know no more than the template. */
    private List<String> blank(final EngineRig exchange) {
        final byte[] bytes = CommandBytes.of(template, 0, 0, 0).array();
        exchange.command.putBytes(0, bytes);
        return exchange.raw(SENDER, bytes.length);
    }

    /** Each whom has an order, and there is a trade. */
    private EngineRig exchange() {
        final EngineConfig config = EngineConfig.builder().logicVersion(logicVersion).maxOrders(64).maxSessions(16)
            .laterFees("LATER", (rate, notional) -> 0).extension("ANY", new AnyRole()).conclude();
        final EngineRig rig = new EngineRig(VersionedEngine.create(
            template > ChangePolicyDecoder.TEMPLATE_ID ? config.amongSites() : config, logicVersion + 1))
            .readyToTrade();
        rig.open(SITES, Genesis.SITES);
        for (int member = 0; member < 3; member++) {
            rig.report(SITES, member, logicVersion + 1);
        }
        rig.session(SENDER, 10, role, 4);
        rig.send(OPERATOR, new DefineAccount().account(5).participant(10));
        rig.send(OPERATOR, new DefineAccount().account(6).participant(20));
        rig.send(role == EngineRig.TRADER ? SENDER : 102, limit(9, Side.SELL, 110, 20));
        rig.send(101, limit(9, Side.SELL, 110, 20));
        rig.send(201, limit(9, Side.SELL, 110, 20));
        rig.send(102, limit(8, Side.SELL, 100, 10));
        rig.send(201, limit(8, Side.BUY, 100, 10));
        if (template >= new SetSafety().templateId()) {
            addChannels(rig);
        }
        return rig;
    }
}
