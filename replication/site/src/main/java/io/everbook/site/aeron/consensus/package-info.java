/**
 * Adjusts the behaviour of Aeron's consensus module.
 */
package io.everbook.site.aeron.consensus;
