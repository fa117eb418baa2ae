package dev.akkad.sim.engine.threads;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Rewritten classes call this method in place of the JDK's method of the same name and signature. For a method that is
 * not static, the first parameter is its receiver.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Replaces {
    /** Before a {@link #name}: it replaces the call that an overriding method makes of its superclass. */
    String SUPER = "super.";

    /** The class of a static method, by its name; empty = the method is of the receiver's type and not static. */
    String value() default "";

    /** The JDK's name for the method, where ours cannot be the same. */
    String name() default "";

    /** False if it calls the method that it replaces: from an overriding method, that would never end. */
    boolean inSuperCalls() default true;
}
