package io.everbook.perpetuals;

/**
 * One observation of a price source.
 *
 * @param instrument the instrument id.
 * @param index the index price, in price units.
 * @param mark the source's mark price, or 0 if it has none.
 * @param observedNs the time of observation, in nanoseconds since the Unix epoch; whole milliseconds count.
 */
public record PriceEntry(int instrument, long index, long mark, long observedNs) {
}
