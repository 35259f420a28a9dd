/** Changes methods of the product when their classes are loaded, to count decisions or to inject a bug. */
package io.everbook.testkit.patch;
