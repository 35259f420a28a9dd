/** The values of the protocol between sites: generations, requests of operators and decrees. Internal. */
package io.everbook.site.generation;
