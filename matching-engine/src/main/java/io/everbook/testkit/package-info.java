/** Checks an integrator's policies and extensions before they run in an exchange. Needs no test framework. */
package io.everbook.testkit;
