/**
 * The building blocks of the engine's state: paged tables, indexes, assertions and hashing. All classes run on the
 * engine's thread.
 */
package io.everbook.engine.table;
