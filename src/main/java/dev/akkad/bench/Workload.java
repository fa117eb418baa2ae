package dev.akkad.bench;

import dev.akkad.tools.client.Connection;
import dev.akkad.tools.load.Lane;
import dev.akkad.tools.load.LoadClient;
import java.util.List;

/** What the clients of one run do. */
public interface Workload {
    String name();

    /** What is counted, in the plural. */
    String unit();

    /** Creates the watchers or leases that the clients need. Called once, on the main thread, before they begin. */
    default void prepare(List<Connection> connections, List<Lane> lanes) throws BenchException, InterruptedException {}

    /** The client of this number, counted from 0. */
    LoadClient client(int number, Connection connection, Lane lane);
}
