package io.everbook.gateway.sandbox;

import io.everbook.api.Command;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.Submitter;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.GatewayConfig;
import io.everbook.protocol.Reason;
import io.everbook.site.access.NewKey;
import org.agrona.CloseHelper;

import java.nio.file.Path;
import java.util.function.Consumer;

/** An embedded exchange with a gateway, for experiments and tests. */
public final class SandboxExchange implements AutoCloseable {
    private final EmbeddedExchange exchange;
    private final Gateway gateway;
    private final Submitter operator;

    /** Opens or creates the exchange in the directory, and waits until its gateway is ready. */
    public SandboxExchange(final Path directory, final GatewayConfig settings, final Consumer<String> warnings) {
        this(directory, SandboxMarket.engine(), settings, warnings);
    }

    /** Opens the exchange with custom engine settings, which must use the rules of a replicated exchange. */
    public SandboxExchange(
        final Path directory, final EngineConfig engine, final GatewayConfig settings,
        final Consumer<String> warnings) {
        this(directory, engine, settings, warnings, null);
    }

    /** Lets the caller define the market before the gateway starts. Null selects that of {@link SandboxMarket}. */
    public SandboxExchange(
        final Path directory, final EngineConfig engine, final GatewayConfig settings,
        final Consumer<String> warnings, final Consumer<EmbeddedExchange> market) {
        this(EmbeddedConfig.builder().directory(directory).engine(engine), settings, warnings, market);
    }

    /** Lets the caller choose all settings of the exchange. */
    public SandboxExchange(
        final EmbeddedConfig.Builder config, final GatewayConfig settings, final Consumer<String> warnings,
        final Consumer<EmbeddedExchange> market) {
        exchange = EmbeddedExchange.open(config.messages(warnings).conclude());
        Gateway started = null;
        try {
            if (market != null) {
                market.accept(exchange);
            }
            final boolean isNew = market == null && exchange.book(1) == null;
            started = Gateway.launch(settings.messages(message -> { }), exchange);
            gateway = started;
            operator = exchange.submitter(SandboxMarket.OPERATOR);
            if (isNew) {
                SandboxMarket.market().forEach(this::administer);
            }
            gateway.awaitReady();
            settings.messages(warnings);
        } catch (final RuntimeException ex) {
            CloseHelper.quietCloseAll(started, exchange);
            throw ex;
        }
    }

    public EmbeddedExchange exchange() {
        return exchange;
    }

    public Gateway gateway() {
        return gateway;
    }

    /** Submits a command as the operator, and throws if it is rejected. */
    public void administer(final Command<?> command) {
        SandboxMarket.require(command, submit(command));
    }

    /** Submits a command as the operator, and returns the reason for its rejection, or NONE. */
    public Reason submit(final Command<?> command) {
        return operator.submit(command).join().reason();
    }

    /** Adds a funded trader and returns its signing key. */
    public Signer addTrader(final int id) {
        final NewKey key = NewKey.pair();
        SandboxMarket.trader(id).forEach(this::administer);
        administer(SandboxMarket.key(id, SandboxMarket.KEY, key));
        return new Signer(key);
    }

    /** Adds a trader without an account. An asset's total has room for the funds of only about 90 traders. */
    public void addUnfundedTrader(final int id, final String keyName, final NewKey key) {
        administer(new DefineParticipant().participant(id));
        administer(new DefineSession().newSession(id).participant(id));
        administer(SandboxMarket.key(id, keyName, key));
    }

    @Override
    public void close() {
        CloseHelper.closeAll(gateway, exchange);
    }
}
