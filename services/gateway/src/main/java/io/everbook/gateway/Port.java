package io.everbook.gateway;

/** The ports on which a gateway can listen. */
enum Port {
    FIX, JSON, BINARY, FEED, ADMIN
}
