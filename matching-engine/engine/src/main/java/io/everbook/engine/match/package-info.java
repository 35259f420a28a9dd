/**
 * The matching algorithms: price-time priority, pro-rata allocation and auction pricing. All classes run on the
 * engine's thread.
 */
package io.everbook.engine.match;
