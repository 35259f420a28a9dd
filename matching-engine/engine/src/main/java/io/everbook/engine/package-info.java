/**
 * The deterministic, single-threaded matching engine, which turns commands into events and performs no I/O. Its
 * sub-packages are internal.
 *
 * <p>An order enters at {@link io.everbook.engine.MatchingEngine#apply}. {@code gate} admits the command, {@code order}
 * validates and stores the order, {@code trade} executes it with the algorithms in {@code match}, and {@code event}
 * encodes the results. {@code phase} handles trading phases and timers, {@code admin} handles operator commands, and
 * {@code snapshot} serialises the state. {@code Assembly} connects the components.
 *
 * <p>The data is in the lower layers: {@code command}, {@code partition}, {@code policy}, {@code risk}, {@code book},
 * {@code directory} and {@code session}. No sub-package depends on a higher layer or on this package.
 */
package io.everbook.engine;
