/**
 * Value types of the protocol between sites: generations, admin requests and control commands.
 */
package io.everbook.site.generation;
