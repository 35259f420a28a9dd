package io.everbook.perpetuals.rules;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** The ids of the manual's rules that a test shows. */
@Retention(RetentionPolicy.RUNTIME)
@interface Rule {
    String[] value();
}
