/**
 * Typed access to the tables, the ledger and the events. The order of every column enum in the module is part of the
 * snapshot format. This package is not part of the supported API.
 */
package io.everbook.perpetuals.state;
