package dev.cpgen.tls;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The hosts that clients dial, and whether a certificate has them. Java's own check is no public API. */
final class Hosts {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private Hosts() {}

    /** Returns the hosts of a listener in the properties of a node. A static quorum has them in its voters. */
    static List<String> advertised(Map<String, ?> properties, String listener) {
        List<String> hosts = new ArrayList<>();
        for (String address : items(properties.get("advertised.listeners")))
            if (address.startsWith(listener + "://")) hosts.add(host(address.substring(listener.length() + 3)));
        if (items(properties.get("controller.listener.names")).indexOf(listener) != 0) return hosts;
        String own = properties.get("node.id") + "@";
        for (String voter : items(properties.get("controller.quorum.voters")))
            if (voter.startsWith(own)) hosts.add(host(voter.substring(own.length())));
        return hosts;
    }

    /** Kafka gives some of these properties as text, and some as lists. */
    private static List<String> items(Object value) {
        List<String> items = new ArrayList<>();
        if (value instanceof Collection) for (Object item : (Collection<?>) value) items.add(item.toString());
        else if (value != null) items.addAll(List.of(value.toString().strip().split("\\s*,\\s*", -1)));
        return items;
    }

    private static String host(String address) {
        return address.replaceFirst(":-?\\d+$", "").replaceAll("[\\[\\]]", "");
    }

    static boolean covers(X509Certificate certificate, String host) throws GeneralSecurityException {
        boolean isAddress = host.contains(":") || host.matches("[0-9.]+");
        List<String> names = new ArrayList<>();
        Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
        for (List<?> name : alternatives == null ? List.<List<?>>of() : alternatives)
            if (name.get(0).equals(isAddress ? IP_ADDRESS : DNS_NAME))
                names.add(name.get(1).toString());
        if (isAddress) return names.contains(canonical(host));
        // Without a DNS name, clients take the common name.
        Matcher common = Pattern.compile("(?:^|,)CN=([^,+]+)")
                .matcher(certificate.getSubjectX500Principal().getName());
        if (names.isEmpty() && common.find()) names.add(common.group(1));
        String wanted = host.toLowerCase(Locale.ROOT);
        return names.stream()
                .anyMatch(name -> wanted.matches(
                        Pattern.quote(name.toLowerCase(Locale.ROOT)).replace("*", "\\E[^.]*\\Q")));
    }

    /** Returns an IP address as certificates show it. */
    private static String canonical(String address) {
        try {
            return address.contains(":") ? InetAddress.getAllByName("[" + address + "]")[0].getHostAddress() : address;
        } catch (UnknownHostException malformed) {
            return address;
        }
    }
}
