/**
 * Small programs that show how to use the supported API. The Java code in the manual is taken from these files.
 */
package io.everbook.examples;
