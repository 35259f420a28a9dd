package io.everbook.engine.rules;

import io.everbook.api.CancelOrder;
import io.everbook.api.ChangeInstrument;
import io.everbook.api.ChangeInstrumentState;
import io.everbook.api.ChangeSession;
import io.everbook.api.Command;
import io.everbook.api.DefineAccount;
import io.everbook.api.NewSpecialOrder;
import io.everbook.engine.reference.Exchange;
import io.everbook.engine.reference.Limits;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;
import org.junit.jupiter.api.BeforeEach;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The exchange on the newest rules, with ticks and lots of 1, for the examples that venues publish. Orders go by names,
 * and events are cut to what such examples speak of. Sessions 21 and 31 trade for accounts of their numbers.
 */
abstract class Venue extends Scenario {
    static final int ME = 21;
    static final int OTHER = 31;

    private static final Pattern ORDER_ID = Pattern.compile("#\\d+\\.\\d+");
    private static final List<List<String>> SHORTER = List.of(
        List.of("(?m)^\\d+ ", ""),
        List.of("(?m)^(accepted|with|shows).*\n", ""),
        List.of("executed (\\S+) \\w+ (\\d+) at (\\S+), .*\n((?:pays.*\n)?)executed (\\S+).*\n", "$1+$5 $2@$3\n$4"),
        List.of("amended (\\S+) \\w+ \\d+ at (\\S+), leaves (\\d+).*", "$1 now $3@$2"),
        List.of("(?:cancelled|expired) (\\S+) .*, ([A-Z_]+).*", "$1 $2"),
        List.of("rejected \\d+ ", ""));

    private final Map<String, String> names = new HashMap<>();

    @BeforeEach
    void openVenue() {
        openVenue(Limits.ORDINARY);
    }

    void openVenue(final Limits limits) {
        exchange = exchange(limits);
        exchange.changeToNewestRules();
        filters(1, 1, -Long.MAX_VALUE, Long.MAX_VALUE);
        for (final int trader : List.of(ME, OTHER)) {
            operator(new DefineAccount().account(trader).participant(trader / 10));
            operator(new ChangeSession().targetSession(trader).account(trader));
        }
    }

    String filters(final long tick, final long lot, final long lowest, final long highest) {
        return operator(new ChangeInstrument().tickSize(tick).lotSize(lot).priceRange(lowest, highest)
            .quantityRange(1, Long.MAX_VALUE));
    }

    static NewSpecialOrder bid(final long quantity) {
        return new NewSpecialOrder().side(Side.BUY).quantity(quantity);
    }

    static NewSpecialOrder ask(final long quantity) {
        return new NewSpecialOrder().side(Side.SELL).quantity(quantity);
    }

    String mine(final String name, final NewSpecialOrder order) {
        return told(ME, order.clientOrderId(name), name);
    }

    String other(final String name, final NewSpecialOrder order) {
        return told(OTHER, order.clientOrderId(name), name);
    }

    String cancel(final int session, final String name) {
        return told(session, new CancelOrder().clientOrderId(name));
    }

    /** A trade between two passers-by, where nothing else stands in their way. */
    String print(final long price) {
        other("s", ask(1).limit(price));
        return other("b", bid(1).limit(price));
    }

    String move(final InstrumentState state) {
        return operator(new ChangeInstrumentState().state(state));
    }

    String operator(final Command<?> command) {
        return told(Exchange.OPERATOR, command);
    }

    /** Sends a command of the exchange's instrument; the orders that it enters get the names. */
    String told(final int session, final Command<?> command, final String... entered) {
        command.instrument(Exchange.INSTRUMENT);
        final List<String> lines = send(session, command);
        final Iterator<String> name = List.of(entered).iterator();
        lines.stream().map(line -> line.split(" ")).filter(words -> words[1].equals("accepted"))
            .forEach(words -> names.put(words[2], name.next()));
        return shortly(lines);
    }

    String shortly(final List<String> lines) {
        String text = ORDER_ID.matcher(String.join("\n", lines) + "\n")
            .replaceAll(id -> names.getOrDefault(id.group(), id.group()));
        for (final List<String> rule : SHORTER) {
            text = text.replaceAll(rule.get(0), rule.get(1));
        }
        return String.join("; ", text.lines().toList());
    }
}
