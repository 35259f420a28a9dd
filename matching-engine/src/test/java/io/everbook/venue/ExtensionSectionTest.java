package io.everbook.venue;

import io.everbook.api.ChangePolicy;
import io.everbook.api.EventListener;
import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.InstrumentSection;
import io.everbook.api.extension.Role;
import io.everbook.api.extension.Setting;
import io.everbook.api.extension.Table;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.EngineConfig;
import io.everbook.protocol.Reason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** An integrator's extension, which only the program registers, takes over a listed instrument. */
class ExtensionSectionTest {
    @Test
    void shouldActivateTheLastVersionButNeverRestartOrReplaceOne(@TempDir final Path directory) {
        final EmbeddedConfig config = EmbeddedConfig.builder().directory(directory).messages(message -> { }).engine(
            EngineConfig.builder().maxOrders(64).extension("V1", new Pegs()).extension("V2", new Pegs()).conclude())
            .conclude();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config)) {
            final Venue venue = Venue.of(exchange);
            venue.apply(file(""));
            assertThat(venue.plan(file("peg: {price: 1.5}")).changes()).map(Object::toString)
                .containsExactly("+ extension V2: id 100", "~ instrument A/B: peg.price unset -> 1.5");
            venue.apply(file("peg: {price: 1.5}"));
            assertThatThrownBy(() -> venue.apply(file("peg: {price: 99999999}"))).hasMessageContaining("FAILED");
            exchange.snapshot().join();
        }
        try (EmbeddedExchange exchange = EmbeddedExchange.open(config)) {
            final Venue venue = Venue.of(exchange);
            assertThat(venue.export()).contains("peg: {price: 1.5}");
            assertThatThrownBy(() -> venue.apply(file("peg: {price: 2}"))).hasMessageContaining("extension activate");
            exchange.logon(1, new EventListener() { }).submit(new ChangePolicy().extension("V1"));
            assertThat(venue.apply(file("peg: {price: 2}")).executed()).isEqualTo(1);
        }
    }

    private static VenueFile file(final String section) {
        return VenueFile.parse(
            "assets: {A: {decimals: 0}, B: {decimals: 2}}\ninstruments: {A/B: {tick: 0.01, lot: 1, " + section + "}}");
    }

    /** Fails at a price above 32 bits. */
    private record Peg(ExtensionHost host, Table prices) implements Extension {
        @Override
        public Role roleFor(final int commandType) {
            return Role.MARKET_OPS;
        }

        @Override
        public Reason onCommand(final CommandView command) {
            prices.set(prices.findOrAdd(command.instrument()), 0, Math.toIntExact(command.value(0)));
            return command.type() == 1 ? host.own(command.instrument(), false) : Reason.NONE;
        }
    }

    private static final class Pegs implements ExtensionFactory, InstrumentSection {
        @Override
        public int id() {
            return 100;
        }

        @Override
        public Extension create(final ExtensionHost host) {
            return new Peg(host, host.table(1, 1));
        }

        @Override
        public InstrumentSection section() {
            return this;
        }

        @Override
        public String name() {
            return "peg";
        }

        @Override
        public List<Setting> settings() {
            return List.of(Setting.of("price", Setting.Kind.PRICE, 1, Long.MAX_VALUE));
        }

        @Override
        public boolean clears() {
            return false;
        }

        @Override
        public long[] values(final Extension extension, final int instrument) {
            final Table prices = ((Peg) extension).prices();
            return new long[] {prices.get(prices.find(instrument), 0)};
        }

        @Override
        public int commandType(final boolean isNew) {
            return isNew ? 1 : 2;
        }
    }
}
