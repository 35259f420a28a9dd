/**
 * Runs a site as a standby and guards its promotion.
 */
package io.everbook.site.promotion;
