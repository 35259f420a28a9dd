/**
 * The transport under a client, which the simulator replaces. This package is internal and may change between releases.
 */
package io.everbook.client.link;
