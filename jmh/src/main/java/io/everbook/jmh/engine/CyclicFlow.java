package io.everbook.jmh.engine;

import io.everbook.api.EverbookException;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * A flow that ends by cancelling its open orders, so that an exchange can repeat it indefinitely. Parity's
 * order book supplies the expected trades. A modification becomes a cancel and a new order, because exchange-core
 * cannot increase an order's quantity.
 */
public final class CyclicFlow {
    private final List<Trade> trades = new ArrayList<>();
    private final BitSet rejections = new BitSet();
    private final Flow flow;
    /** For each reduction, the order's new quantity including its fills. */
    private final long[] totals;

    /** Receives the commands of a flow. */
    public interface Target {
        /**
         * Enters a limit order.
         *
         * @param id the sender's id of the order.
         * @param immediate whether the order is immediate-or-cancel.
         */
        void enter(long id, boolean buys, long price, long quantity, boolean immediate);

        /**
         * Cancels an order, which may be closed already.
         *
         * @param id the sender's id of the order.
         */
        void cancel(long id);

        /**
         * Reduces an order.
         *
         * @param id the sender's id of the order.
         * @param reduction the quantity to remove.
         * @param total the resulting quantity, including fills.
         */
        void reduce(long id, long reduction, long total);
    }

    private record Trade(int message, long price, long quantity, long maker) {
    }

    CyclicFlow(final Flow source, final int instruments) {
        if (source.instruments() != 1 || source.size() == 0) {
            throw new EverbookException("the flow has " + source.size() + " messages for " + source.instruments()
                + " instruments, but this benchmark needs messages for exactly one instrument");
        }
        flow = new Flow(2 * source.size(), 0, instruments);
        totals = new long[2 * source.size()];
        new Converter(source).run();
    }

    /**
     * Reads or generates a flow.
     *
     * @param name the name of a generated flow, or the file of a recorded one.
     */
    public static CyclicFlow of(final String name) {
        return of(name, 1);
    }

    /**
     * Reads or generates a flow, and spreads it over several books.
     *
     * @param name the name of a generated flow, or the file of a recorded one.
     * @param instruments the number of books. An order belongs to the one that its id modulo this number selects.
     * @return the flow.
     */
    public static CyclicFlow of(final String name, final int instruments) {
        return new CyclicFlow(Flows.of(name), instruments);
    }

    /** {@return the number of commands in one cycle} */
    public int size() {
        return flow.size();
    }

    /**
     * Sends one command.
     *
     * @param message the index of the command in the cycle.
     */
    public void send(final int message, final Target target) {
        final long id = flow.ids[message];
        switch (flow.types[message]) {
            case Flow.NEW -> target.enter(
                id, flow.buys[message], flow.prices[message], flow.quantities[message], flow.immediate[message]);
            case Flow.CANCEL -> target.cancel(id);
            default -> target.reduce(id, flow.reductions[message], totals[message]);
        }
    }

    /**
     * Computes what a correct exchange reports.
     *
     * @param commands the number of commands sent, which may span several cycles.
     * @return their trades and rejections.
     */
    public Tally expected(final long commands) {
        final Tally tally = new Tally();
        for (long left = commands; left > 0; left -= size()) {
            final long end = left;
            trades.stream().filter(trade -> trade.message < end)
                .forEach(trade -> tally.traded(trade.price, trade.quantity, trade.maker, flow.ids[trade.message]));
            rejections.stream().filter(message -> message < end).forEach(message -> tally.rejected());
        }
        return tally;
    }

    /** Copies the source, and applies each command to the reference book. */
    private final class Converter implements Events {
        private final BareBook book = new ParityBook(flow, this);
        private final Flow source;
        private final long[] open;
        private final long[] quantities;

        Converter(final Flow source) {
            this.source = source;
            open = new long[source.idBound()];
            quantities = new long[open.length];
        }

        void run() {
            book.begin();
            for (int message = 0; message < source.size(); message++) {
                if (source.types[message] == Flow.MODIFY) {
                    replace(message);
                } else {
                    copy(message, source.types[message]);
                }
            }
            for (int id = 0; id < open.length; id++) {
                if (open[id] > 0) {
                    flow.add(Flow.CANCEL, id, false, 0, 0);
                    book.apply(flow.size() - 1);
                }
            }
        }

        private void replace(final int message) {
            copy(message, Flow.CANCEL);
            if (!rejections.get(flow.size() - 1)) {
                copy(message, Flow.NEW);
            }
        }

        private void copy(final int from, final byte type) {
            flow.immediate[flow.size()] = source.immediate[from];
            flow.reductions[flow.size()] = source.reductions[from];
            flow.add(type, source.ids[from], source.buys[from], source.prices[from], source.quantities[from]);
            book.apply(flow.size() - 1);
        }

        private int id(final int message) {
            return (int) flow.ids[message];
        }

        @Override
        public void accepted(final int message) {
            open[id(message)] = flow.quantities[message];
            quantities[id(message)] = flow.quantities[message];
        }

        @Override
        public void traded(final int message, final long price, final long quantity, final long maker) {
            open[id(message)] -= quantity;
            open[(int) maker] -= quantity;
            trades.add(new Trade(message, price, quantity, maker));
        }

        @Override
        public void cancelled(final int message, final boolean buys, final long price) {
            open[id(message)] = 0;
        }

        @Override
        public void modified(final int message) {
            open[id(message)] -= flow.reductions[message];
            quantities[id(message)] -= flow.reductions[message];
            totals[message] = quantities[id(message)];
        }

        @Override
        public void rejected(final int message) {
            rejections.set(message);
        }
    }
}
