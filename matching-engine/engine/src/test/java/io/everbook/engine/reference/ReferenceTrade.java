package io.everbook.engine.reference;

import java.util.List;

/**
 * A trade as stops and lists look back at it: its price, the reference before it, and the legs that it releases.
 */
record ReferenceTrade(long price, long previous, List<ReferenceOrder> released) {
}
