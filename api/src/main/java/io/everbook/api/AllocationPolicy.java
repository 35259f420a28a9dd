package io.everbook.api;

/**
 * Allocates an incoming order's quantity among the displayed orders at one price level (rules ALC-1, ALC-2). The policy
 * is not called if the incoming order is large enough to fill them all.
 *
 * <p>The engine calls the policy on its own thread, on every site, and again when a journal is replayed. The result
 * must depend only on the arguments, and the policy must not allocate memory. From logic version 2 on, the engine
 * validates the result: if the policy throws an exception or returns an invalid share, that quantity is allocated by
 * time priority and the operator receives a PolicyFailed event.
 */
@FunctionalInterface
public interface AllocationPolicy {
    /**
     * Computes the share of each order. The engine allocates any remainder by time priority.
     *
     * @param quantity the quantity to allocate, in quantity units; it is a multiple of the lot size and less than the
     *     total displayed quantity.
     * @param lotSize the lot size; every share must be a multiple of it.
     * @param minAllocation the smallest share; a smaller share should be set to 0.
     * @param shown the displayed quantity of each order, oldest first.
     * @param count the number of orders, at least 2; the arrays may be longer.
     * @param shares receives the share of each order. A share must not exceed the order's displayed quantity, and the
     *     sum must not exceed {@code quantity}.
     */
    void allocate(long quantity, long lotSize, long minAllocation, long[] shown, int count, long[] shares);
}
