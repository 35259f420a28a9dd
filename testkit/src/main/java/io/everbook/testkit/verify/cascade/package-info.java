/** The scenario {@code liquidation-cascade}: a crash in a perpetual future, with a failover during the liquidations. */
package io.everbook.testkit.verify.cascade;
