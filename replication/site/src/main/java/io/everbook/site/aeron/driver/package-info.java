/**
 * Configures and extends Aeron's media driver.
 */
package io.everbook.site.aeron.driver;
