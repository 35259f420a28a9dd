package io.everbook.site.protocol;

/** Why a feed delivers no more records. The schema has the ordinals of the first three. */
public enum FeedRefusal {
    NONE, DELETED, OTHER_CHAIN, BROKEN
}
