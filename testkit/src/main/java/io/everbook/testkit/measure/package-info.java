/**
 * Measures outages and host stalls, and compares journals.
 */
package io.everbook.testkit.measure;
