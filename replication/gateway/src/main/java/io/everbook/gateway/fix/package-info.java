/**
 * FIX 4.4. QuickFIX/J checks what comes in. What goes out to a trading session is a function of the log, and so is its
 * number: each report is made of a record, and whatever else a gateway has to say goes through the log first.
 */
package io.everbook.gateway.fix;
