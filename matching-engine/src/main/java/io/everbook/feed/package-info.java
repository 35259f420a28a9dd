/**
 * Market data and drop copy, independent of any transport. Publishers turn journal records into messages, and receivers
 * turn those into books and execution reports. Each publisher or receiver is used by one thread.
 */
package io.everbook.feed;
