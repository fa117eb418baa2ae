package dev.akkad.it.packaging;

import dev.akkad.it.cluster.Bulk;
import dev.akkad.it.cluster.Etcdctl;
import java.util.stream.Stream;

/** Who looks at the page: anyone, or root in a cluster with authentication. */
enum Viewer {
    ANYONE,
    ROOT;

    /** Sets the cluster up for this viewer, and returns a client with the same rights. */
    Bulk connect(String endpoint) {
        if (this == ANYONE) {
            return new Bulk(endpoint);
        }
        Stream.of("user add root:secret", "user grant-role root root", "auth enable")
                .forEach(command -> new Etcdctl(endpoint)
                        .patient()
                        .run(command.split(" ", -1))
                        .ok());
        return new Bulk(endpoint, "root", "secret");
    }

    /** Opens a member's first screen. */
    Browser enter(Browser browser, String page) {
        browser.open(page + "/#/");
        if (this == ROOT) {
            browser.shows("Log in").evaluate("document.querySelector('[name=user]').focus()");
            browser.type("root").press("Tab").type("secret").press("Enter");
        }
        return browser.shows("Metrics");
    }
}
