package dev.akkad.base.input;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Hashtable;
import java.util.List;
import javax.naming.Context;
import javax.naming.NamingEnumeration;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/** SRV records, from the system's name servers or the one that the property {@code java.naming.provider.url} names. */
public final class SrvRecords {
    private SrvRecords() {}

    /** Returns the targets as {@code host:port}, by priority and weight; empty if the lookup fails. */
    public static List<String> of(String name) {
        return records(name).stream()
                .map(record -> record.split(" ", -1))
                .filter(part -> part.length == 4)
                .sorted(Comparator.comparingInt((String[] part) -> Integer.parseInt(part[0]))
                        .thenComparing(part -> -Integer.parseInt(part[1]))
                        .thenComparing(part -> part[3] + part[2]))
                .map(part -> part[3].replaceFirst("\\.$", "") + ":" + part[2])
                .toList();
    }

    /** Returns each record as {@code priority weight port host.}; JNDI is the JDK's only API for SRV lookups. */
    @SuppressWarnings({"JdkObsolete", "BanJNDI"})
    private static List<String> records(String name) {
        Hashtable<String, String> environment = new Hashtable<>();
        environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        List<String> records = new ArrayList<>();
        try {
            DirContext context = new InitialDirContext(environment);
            try {
                Attribute attribute =
                        context.getAttributes(name, new String[] {"SRV"}).get("SRV");
                NamingEnumeration<?> all = attribute == null ? null : attribute.getAll();
                while (all != null && all.hasMore()) {
                    records.add(String.valueOf(all.next()));
                }
            } finally {
                context.close();
            }
        } catch (NamingException e) {
            return List.of();
        }
        return records;
    }
}
