/**
 * Scripted failure scenarios, most of them modelled on real outages. Each class describes the background, the steps and
 * the checks of one scenario.
 */
package io.everbook.testkit.verify.scenario;
