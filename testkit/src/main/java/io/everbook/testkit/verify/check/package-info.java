/**
 * Checks the client history and every site's journal against the invariants, and counts how often each invariant was
 * checked.
 */
package io.everbook.testkit.verify.check;
