package io.everbook.gateway.admin;

import com.google.gson.JsonObject;

/** The HTTP status and the body of a response. */
record Reply(int status, JsonObject body) {
    static final int OK = 200;
    static final int CREATED = 201;
}
