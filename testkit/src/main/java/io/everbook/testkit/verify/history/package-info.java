/**
 * The history file, which records what the clients sent and received during a run. The checks read it afterwards.
 */
package io.everbook.testkit.verify.history;
