package io.everbook.engine.reference;

import io.everbook.protocol.OrderType;
import io.everbook.protocol.TimeInForce;

import static io.everbook.engine.reference.CommandBytes.NULL;

/**
 * One amend: the order, a copy of it as it would be, and whether something was asked that such an order can't have.
 */
final class ReferenceAmend {
    final ReferenceOrder order;
    final ReferenceOrder next;
    private boolean changesTerms;
    private boolean impossible;
    private boolean showsNothing;

    ReferenceAmend(final ReferenceOrder order) {
        this.order = order;
        this.next = order.copy();
    }

    void name(final ClientId clientId) {
        next.clientId = clientId.isNone() ? order.clientId : clientId;
    }

    /** A type drops what it can't have of the old one. */
    void type(final OrderType type) {
        if (type != null) {
            changesTerms |= type != typeNow();
            impossible |= !Kinds.STOPS.contains(type) || !isStop();
            if (!impossible) {
                next.type = type;
                final boolean limits = Kinds.WITH_LIMIT.contains(type);
                next.price = limits ? order.price : NULL;
                next.displayQuantity = limits ? order.displayQuantity : NULL;
                next.protection = limits ? NULL : order.protection;
            }
        }
    }

    /** What was elected, or came to rest at its protection, is a plain market or limit order by now. */
    private OrderType typeNow() {
        return order.isParked() || order.type == OrderType.PEGGED ? order.type
            : order.isMarket() ? OrderType.MARKET : OrderType.LIMIT;
    }

    private boolean isStop() {
        return order.isParked() && Kinds.STOPS.contains(order.type);
    }

    void timeInForce(final TimeInForce timeInForce) {
        if (timeInForce != null) {
            changesTerms |= timeInForce != order.timeInForce;
            impossible |= !Kinds.RESTING.contains(timeInForce) || !Kinds.RESTING.contains(order.timeInForce)
                || timeInForce == TimeInForce.GTD && !order.isSpecial();
            next.timeInForce = timeInForce;
            next.expireTimeNs = timeInForce == TimeInForce.GTD ? order.expireTimeNs : 0;
        }
    }

    void price(final long price) {
        if (price != NULL) {
            impossible |= next.price == NULL && !Kinds.WITH_LIMIT.contains(next.type)
                || order.has(ReferenceOrder.FOLLOWS);
            next.price = price;
        }
    }

    void quantity(final long quantity) {
        if (quantity != NULL) {
            next.quantity = quantity;
        }
    }

    void stopPrice(final long stopPrice) {
        if (stopPrice != NULL) {
            impossible |= !isStop();
            next.stopPrice = stopPrice;
        }
    }

    void displayQuantity(final long displayQuantity) {
        if (displayQuantity != NULL) {
            changesTerms |= displayQuantity != order.displayQuantity;
            showsNothing = displayQuantity < 1;
            impossible |= order.displayQuantity < 1;
            next.displayQuantity = displayQuantity;
        }
    }

    void expireTimeNs(final long expireTimeNs) {
        if (expireTimeNs != NULL) {
            changesTerms |= expireTimeNs != order.expireTimeNs;
            impossible |= !order.isSpecial() || next.timeInForce != TimeInForce.GTD;
            next.expireTimeNs = expireTimeNs;
        }
    }

    boolean isInvalidField(final long timeNs) {
        return next.quantity < 1
            || showsNothing
            || next.timeInForce == TimeInForce.GTD && next.expireTimeNs < timeNs;
    }

    boolean isInvalidCombination() {
        return impossible || Kinds.WITH_LIMIT.contains(next.type) && next.price == NULL
            || ReferenceTies.isSizedByEngine(order) && (next.quantity != order.quantity || next.type != order.type);
    }

    boolean isMoreThanADecrease() {
        return changesTerms || next.price != order.price || next.quantity > order.quantity || movesTrigger();
    }

    boolean movesTrigger() {
        return next.stopPrice != order.stopPrice || next.type != order.type;
    }

    boolean keepsPriority() {
        return order.isParked() ? !movesTrigger()
            : next.price == order.price && next.quantity <= order.quantity;
    }

    /** The other leg of an OCO, where the amend reaches it too; else null. */
    ReferenceOrder partner() {
        final ReferenceOrder partner = order.list == null ? null : order.list.partnerOf(order);
        return partner != null && partner.live && next.quantity != order.quantity ? partner : null;
    }

    /** Makes the order what it is to be. */
    void make(final long entryNumber) {
        order.waits &= keepsPriority();
        order.entryNumber = keepsPriority() ? order.entryNumber : entryNumber;
        if (order.has(ReferenceOrder.FOLLOWS) && !keepsPriority()) {
            order.instrument.followed = null;
        }
        if (!order.clientId.equals(next.clientId)) {
            order.session.keepName(order);
        }
        order.clientId = next.clientId;
        order.type = next.type;
        order.timeInForce = next.timeInForce;
        order.price = next.price;
        order.quantity = next.quantity;
        order.stopPrice = next.stopPrice;
        order.displayQuantity = next.displayQuantity;
        order.expireTimeNs = next.expireTimeNs;
        order.protection = next.protection;
        order.tip = Math.min(order.tip, order.leaves());
    }
}
