/**
 * Implements {@code verify --journal}. An embedded exchange in a child process is subjected to kills, power cuts, a
 * full disk, corruption and forgery, and its journal is compared with the commands that it acknowledged.
 */
package io.everbook.testkit.verify.journal;
