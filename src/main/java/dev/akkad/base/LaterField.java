package dev.akkad.base;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field that was added to a peer message after its first release. Older members ignore it and do not send it;
 * it then reads as 0, false or empty. Such fields come last in their record.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.PARAMETER)
public @interface LaterField {}
