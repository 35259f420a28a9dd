/**
 * Declares a venue in a YAML file, and brings an exchange into line with it. Start at {@link io.everbook.venue.Venue}.
 * Reading a file needs the optional dependency {@code org.snakeyaml:snakeyaml-engine}.
 */
package io.everbook.venue;
