/**
 * Runs deposits and withdrawals through failures of real processes, and compares the exchange's books with those of a
 * model bank.
 */
package io.everbook.testkit.verify.money;
