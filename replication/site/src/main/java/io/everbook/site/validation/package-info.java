/**
 * Measures what comes from outside before it is believed.
 */
package io.everbook.site.validation;
