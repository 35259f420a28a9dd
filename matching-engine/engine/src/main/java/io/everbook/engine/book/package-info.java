/**
 * Instruments and order books: the storage of orders and price levels, and their indexes. All classes run on the
 * engine's thread.
 */
package io.everbook.engine.book;
