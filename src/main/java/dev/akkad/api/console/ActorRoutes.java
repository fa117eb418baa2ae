package dev.akkad.api.console;

import dev.akkad.member.health.meter.ActorMeters;

/** The Actors screen. Nothing is sampled for it: the browser computes the rates from two answers. */
record ActorRoutes(ActorMeters meters) {
    void actors(Exchange exchange) {
        exchange.answer(Json.object().putPOJO("actors", meters.snapshot()));
    }
}
