package dev.akkad.it.forms;

/** One input for both servers. */
record Form<T>(String name, Accepted accepted, T input) {}
