package io.everbook.gateway.random;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/** Generates the requests of one FIX session, without knowing their outcomes. */
final class FixSteps implements Supplier<Step> {
    private final List<Fields> orders = new ArrayList<>();
    private final int session;
    private final Choices any;

    FixSteps(final int session, final Random random) {
        this.session = session;
        any = new Choices(random);
    }

    @Override
    public Step get() {
        return switch (orders.isEmpty() ? -1 : any.below(32)) {
            case 0, 1, 2, 3, 4, 5, 6, 7, 8 -> replace(any.recent(orders));
            case 9, 10 -> cancel(any.recent(orders));
            case 11, 12, 13 -> status(any.recent(orders));
            case 14 -> step("D", any.rarely(2, "97=Y|") + any.recent(orders));
            case 15 -> step("AF", "584=" + any.name() + scope(585) + any.rarely(3, "|54=" + any.of("1", "2")));
            case 16 -> any.oneIn(2) ? step("q", "11=" + any.name() + scope(530) + any.of("", "|54=1", "|54=2"))
                : step("Z", "117=" + any.name() + any.of("|298=4", "|298=1|295=1|55=" + any.coin() + "/USDT"));
            case 17 -> step("i", "117=" + any.name() + "|301=2|296=1|302=s|304=1|295=1|299=e|55=" + any.coin()
                + "/USDT|132=" + any.price(true) + "|133=" + any.price(false) + "|134=" + any.quantity() + "|135="
                + any.quantity());
            default -> step("D", remember(newOrder()));
        };
    }

    private Step step(final String type, final String text) {
        return new Step(session, type, text);
    }

    private String remember(final Fields order) {
        orders.add(order);
        return order.toString();
    }

    private String scope(final int tag) {
        return "|" + tag + any.of("=7", "=1|55=" + any.coin() + "/USDT");
    }

    private Fields newOrder() {
        final boolean buys = any.oneIn(2);
        final Fields order = Fields.parse("11=" + any.name() + "|55=" + any.coin() + "/USDT|54=" + (buys ? 1 : 2)
            + "|38=" + any.quantity() + "|1=" + account() + timeInForce() + type(buys)
            + any.rarely(4, "|" + FixTerms.SELF_TRADE_PREVENTION + "=" + (1 + any.below(5))));
        return order.has(152) ? order.without(38) : order;
    }

    private int account() {
        return any.oneIn(4) ? session + CaseRunner.SECOND_ACCOUNT : session;
    }

    private String timeInForce() {
        return "|59=" + (any.oneIn(8) ? any.of("2", "3", "4", "7") : any.of("0", "1", "1", "6" + expiry()));
    }

    private String expiry() {
        return "|126=209" + any.below(3) + "0101-00:00:00.000";
    }

    private String type(final boolean buys) {
        final String limit = "|44=" + any.price(buys);
        return switch (any.below(16)) {
            case 0 -> "|40=1" + any.rarely(3, "|152=" + 100 * any.quantity());
            case 1 -> "|40=3|99=" + any.price(!buys);
            case 2, 3 -> "|40=4|99=" + any.price(!buys) + limit;
            case 4 -> "|40=J|99=" + any.price(buys) + any.rarely(2, limit);
            case 5 -> "|40=P|18=a|836=1|211=" + 100 * any.quantity() + any.rarely(2, limit);
            case 6, 7, 8 -> "|40=P|18=" + any.of("R", "R", "P", "M") + "|211=" + (buys ? -1 : 1) * any.below(3)
                + any.rarely(2, limit) + any.rarely(2, "|835=1");
            case 9, 10, 11 -> "|40=2" + limit + any.of("|18=6", "|18=E", "|111=0", "|111=1", "|111=2", "|110=1");
            default -> "|40=2" + limit;
        };
    }

    private Step replace(final Fields order) {
        final boolean buys = order.is(54, 1);
        final Fields changed = switch (any.below(24)) {
            case 0 -> order.without(40, 44, 99, 18, 211, 835, 836, 110, 111).with(type(buys));
            case 1 -> order.without(126).with(timeInForce());
            case 2 -> order.with(any.of("54=" + (buys ? 2 : 1), "55=ETH/USDT", "1=" + account()));
            case 3 -> order.with(any.of("18=6", "18=E", "110=2", "111=1", FixTerms.SELF_TRADE_PREVENTION + "=2"));
            case 4, 5 -> order.with(order.has(211) ? any.of("211=3", "18=M", "835=1", "835=0") : "111=3");
            case 6, 7 -> order.with(order.has(99) ? "99=" + any.price(!buys) : order.has(126) ? expiry() : "");
            case 8 -> order.without(any.of("18", "111", "44", "211"));
            case 9, 10, 11, 12 -> order.with("44=" + any.price(buys));
            default -> order;
        };
        final String quantity = changed.has(38) && any.oneIn(3) ? "" : "|38=" + any.quantity();
        return step("G", remember(changed.without(152).with("11=" + any.name() + quantity)) + original(order));
    }

    private Step cancel(final Fields order) {
        return step("F", "11=" + any.name() + original(order) + symbolAndSide(order));
    }

    private Step status(final Fields order) {
        return step("H", any.of("11=", "11=", "37=@") + order.get(11) + symbolAndSide(order) + "|790=" + any.below(99));
    }

    private String original(final Fields order) {
        return "|41=" + order.get(11) + any.rarely(8, "|37=@" + (any.oneIn(3) ? any.recent(orders) : order).get(11));
    }

    private static String symbolAndSide(final Fields order) {
        return "|55=" + order.get(55) + "|54=" + order.get(54);
    }
}
