package io.everbook.api;

/**
 * An alias of {@link EventListener} for source files that import both {@code io.everbook.api.*} and
 * {@code java.util.*}, where that name is ambiguous.
 */
public interface ExchangeListener extends EventListener {
}
