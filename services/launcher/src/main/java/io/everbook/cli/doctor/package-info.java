/**
 * The host, disk and network checks of {@code everbook doctor}.
 */
package io.everbook.cli.doctor;
