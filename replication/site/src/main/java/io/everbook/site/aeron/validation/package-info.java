/**
 * Validates and rate-limits untrusted network input before Aeron or the site processes it.
 */
package io.everbook.site.aeron.validation;
