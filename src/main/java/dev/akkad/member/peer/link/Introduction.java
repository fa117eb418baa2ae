package dev.akkad.member.peer.link;

import java.util.List;

/**
 * The dialler's answer to a greeting.
 *
 * @param to the member that it wants; a replacement member at the same address must not read its payloads
 * @param urls where the dialler can be reached, for an acceptor whose membership is out of date
 */
public record Introduction(Greeting from, long to, List<String> urls) {
    public Introduction {
        urls = List.copyOf(urls);
    }
}
