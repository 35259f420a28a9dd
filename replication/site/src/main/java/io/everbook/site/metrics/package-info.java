/**
 * The metrics that a site appends to its status, and their decoding. This package is internal.
 */
package io.everbook.site.metrics;
