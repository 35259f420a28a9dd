/**
 * The administration endpoint, through which the exchange's own web application creates customers and their keys.
 */
package io.everbook.gateway.admin;
