package dev.cpgen.mbeans;

import java.util.Optional;
import java.util.StringJoiner;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/** Reads attributes that are numbers, and writes them as Jolokia does. Texts, which could be passwords, stay in the process. */
final class Reader {
    private static final String NOT_FOUND = "{\"error\":\"no such number may be read\",\"status\":404}";

    private final MBeanServer server;
    private final Policy policy;

    Reader(MBeanServer server, Policy policy) {
        this.server = server;
        this.policy = policy;
    }

    /** Returns the JSON for `MBEAN/ATTRIBUTE`, or for `PATTERN/ATTRIBUTE,...`. */
    String read(String request) {
        int slash = request.lastIndexOf('/');
        try {
            ObjectName name = new ObjectName(request.substring(0, Math.max(0, slash)));
            String attributes = request.substring(slash + 1);
            Optional<String> value = name.isPattern() ? ofAll(name, attributes) : number(name, attributes);
            return value.map(json -> "{\"value\":" + json + ",\"status\":200}").orElse(NOT_FOUND);
        } catch (MalformedObjectNameException error) {
            return NOT_FOUND;
        }
    }

    private Optional<String> ofAll(ObjectName pattern, String attributes) {
        StringJoiner beans = new StringJoiner(",", "{", "}").setEmptyValue("");
        for (ObjectName bean : server.queryNames(pattern, null)) {
            StringJoiner numbers = new StringJoiner(",", "{", "}").setEmptyValue("");
            for (String attribute : attributes.split(",", -1))
                number(bean, attribute).ifPresent(number -> numbers.add(quoted(attribute) + ":" + number));
            if (numbers.length() > 0) beans.add(quoted(bean.getCanonicalName()) + ":" + numbers);
        }
        return Optional.of(beans.toString()).filter(json -> !json.isEmpty());
    }

    private Optional<String> number(ObjectName bean, String attribute) {
        try {
            Object value = policy.allows(bean, attribute) ? server.getAttribute(bean, attribute) : null;
            boolean isNumber = value instanceof Number && Double.isFinite(((Number) value).doubleValue());
            return isNumber ? Optional.of(value.toString()) : Optional.empty();
        } catch (JMException | JMRuntimeException error) {
            // A partition may have left since the query.
            return Optional.empty();
        }
    }

    /** Clients choose their ids, which are part of some names. */
    private static String quoted(String text) {
        StringBuilder json = new StringBuilder("\"");
        text.chars()
                .forEach(unit -> json.append(
                        unit < ' ' || unit == '"' || unit == '\\' ? String.format("\\u%04x", unit) : (char) unit));
        return json.append('"').toString();
    }
}
