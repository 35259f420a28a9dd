/**
 * A queryable store of command outcomes, order statuses and trades, which a journal reader maintains in Chronicle Map.
 *
 * <p>Each field of a value interface has its own group, which fixes the field order. Otherwise the order would come
 * from reflection, which differs between processes, and one process could misread the data of another.
 */
package io.everbook.outcome;
