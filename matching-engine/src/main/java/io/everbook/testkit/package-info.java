/** Checks an integrator's policies before they run in an exchange. Needs no test framework. */
package io.everbook.testkit;
