/**
 * Gateways at work: an exchange to practise on, customers as they come, failovers under them, and their figures.
 */
package io.everbook.testkit.verify.gateway;
