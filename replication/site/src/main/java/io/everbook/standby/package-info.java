/**
 * The Java API for disaster recovery and for changing sites. {@link io.everbook.standby.Standby} starts and promotes a
 * standby, {@link io.everbook.standby.Drill} tests a promotion, and {@link io.everbook.standby.Replacement} adds and
 * removes sites.
 */
package io.everbook.standby;
