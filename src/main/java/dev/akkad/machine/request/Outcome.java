package dev.akkad.machine.request;

/** The result of a request: a response or an error. */
public sealed interface Outcome {
    record Done(Response response) implements Outcome {}

    record Refused(EtcdError error) implements Outcome {}
}
