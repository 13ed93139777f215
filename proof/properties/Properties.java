import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the configuration classes of Kafka.
 *
 * <p>{@code tables OUTPUT JARS...} writes the tables of kafka-verdict to a folder. Each of the other folders has the
 * jars of one version, from old to new, and is called like the version: 3.9.
 *
 * <p>{@code read} reads texts with a null character between them as properties files. It prints a line for each text.
 *
 * <p>{@code judge JARS} reads lines of server, property and value with tabs between them. It prints for each line what
 * is wrong with the value, or an empty line.
 */
public class Properties {
    /** A server or client, and the places where the versions of Kafka keep the definition of its properties. */
    private static final String[][] SOURCES = {
        {"broker", "kafka.server.KafkaConfig$", "configDef", "kafka$server$KafkaConfig$$configDef"},
        {"topic", "org.apache.kafka.storage.internals.log.LogConfig", "CONFIG"},
        {"topic", "kafka.log.LogConfig$", "configDef", "kafka$log$LogConfig$$configDef"},
        {"group", "org.apache.kafka.coordinator.group.GroupConfig", "CONFIG_DEF", "CONFIG"},
        {"connect", "org.apache.kafka.connect.runtime.distributed.DistributedConfig", "CONFIG", "config"},
        {"producer", "org.apache.kafka.clients.producer.ProducerConfig", "CONFIG"},
        {"consumer", "org.apache.kafka.clients.consumer.ConsumerConfig", "CONFIG"},
        {"admin", "org.apache.kafka.clients.admin.AdminClientConfig", "CONFIG"},
        {"streams", "org.apache.kafka.streams.StreamsConfig", "CONFIG"},
    };

    /** All servers and clients resolve references such as ${file:...} with it, also those that do not define it. */
    private static final Map<String, String> OF_ALL = Map.of("config.providers", "LIST\t\t\t");

    /** Properties of the authorizer, which reads them itself. */
    private static final Map<String, String> AUTHORIZER =
        Map.of("super.users", "STRING\t\t\t", "allow.everyone.if.no.acl.found", "BOOLEAN\tfalse\t\t");

    private static final Pattern DEPRECATED =
        Pattern.compile("^\\W*deprecated|this config(uration)? (is|has been) deprecated", Pattern.CASE_INSENSITIVE);

    /** What a table says about a property, and the versions that agree on it. */
    private record Row(String from, String to, String facts) {}

    public static void main(String[] args) throws Exception {
        if (args[0].equals("read")) {
            read();
        } else if (args[0].equals("judge")) {
            judge(Path.of(args[1]));
        } else {
            write(Path.of(args[1]), Arrays.asList(args).subList(2, args.length));
        }
    }

    private static void read() throws IOException {
        StringBuilder answers = new StringBuilder();
        for (String text : new String(System.in.readAllBytes(), StandardCharsets.ISO_8859_1).split("\0", -1)) {
            StringBuilder entries = new StringBuilder();
            java.util.Properties properties = new java.util.Properties() {
                @Override
                public synchronized Object put(Object name, Object value) {
                    entries.append(visible(name)).append('=').append(visible(value)).append(' ');
                    return null;
                }
            };
            try {
                properties.load(new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)));
            } catch (IllegalArgumentException e) {
                entries.setLength(0);
                entries.append("malformed");
            }
            answers.append(entries).append('\n');
        }
        System.out.print(answers);
    }

    /** Returns the numbers of the characters. */
    private static String visible(Object text) {
        return text.toString().chars().mapToObj(Integer::toString).collect(Collectors.joining(","));
    }

    private static void judge(Path folder) throws Exception {
        Map<String, Map<?, ?>> servers = new HashMap<>();
        definitions(folder).forEach((server, definition) -> servers.put(server, definition.keys));
        StringBuilder answers = new StringBuilder();
        for (String line : new String(System.in.readAllBytes(), StandardCharsets.UTF_8).split("\n")) {
            String[] columns = line.split("\t", 3);
            Object key = servers.get(columns[0]).get(columns[1]);
            // Kafka takes any value of a property that it does not define.
            answers.append(key == null ? "" : refusal(key, columns[2])).append('\n');
        }
        System.out.print(answers);
    }

    /** Returns what Kafka says about a value when it reads a file with it. */
    private static String refusal(Object key, String value) throws Exception {
        Class<?> type = key.getClass().getEnclosingClass();
        Object definition = type.getConstructor().newInstance();
        type.getMethod("define", key.getClass()).invoke(definition, key);
        try {
            type.getMethod("parse", Map.class).invoke(definition, Map.of(get(key, "name"), value));
            return "";
        } catch (InvocationTargetException e) {
            return String.valueOf(e.getCause().getMessage()).replaceAll("\\s", " ");
        }
    }

    private static void write(Path output, List<String> folders) throws Exception {
        Map<String, Map<String, List<Row>>> tables = new TreeMap<>();
        String before = "";
        for (String folder : folders) {
            String version = Path.of(folder).getFileName().toString();
            for (Map.Entry<String, Map<String, String>> server : properties(Path.of(folder)).entrySet()) {
                Map<String, List<Row>> table = tables.computeIfAbsent(server.getKey(), name -> new TreeMap<>());
                for (Map.Entry<String, String> property : server.getValue().entrySet()) {
                    List<Row> rows = table.computeIfAbsent(property.getKey(), name -> new ArrayList<>());
                    Row last = rows.isEmpty() ? null : rows.get(rows.size() - 1);
                    String facts = property.getValue();
                    if (last != null && last.to.equals(before) && last.facts.equals(facts)) {
                        rows.set(rows.size() - 1, new Row(last.from, version, last.facts));
                    } else {
                        rows.add(new Row(version, version, facts));
                    }
                }
            }
            before = version;
        }
        String newest = before;
        for (Map.Entry<String, Map<String, List<Row>>> table : tables.entrySet()) {
            StringBuilder text = new StringBuilder();
            table.getValue().forEach((name, rows) -> rows.forEach(row -> {
                String to = row.to.equals(newest) ? "" : row.to;
                text.append(String.join("\t", name, row.from, to, row.facts).stripTrailing()).append('\n');
            }));
            Files.writeString(output.resolve(table.getKey() + ".tsv"), text);
        }
    }

    /** Returns the facts about each property of each server. */
    private static Map<String, Map<String, String>> properties(Path folder) throws Exception {
        Map<String, Map<String, String>> found = new HashMap<>();
        for (Map.Entry<String, Definition> server : definitions(folder).entrySet()) {
            boolean isBroker = server.getKey().equals("broker");
            Class<?> type = server.getValue().type;
            Map<?, ?> updates = isBroker ? updates(type.getClassLoader()) : Map.of();
            Map<String, String> facts = new HashMap<>(server.getKey().matches("topic|group") ? Map.of() : OF_ALL);
            facts.putAll(isBroker ? AUTHORIZER : Map.of());
            for (Object key : server.getValue().keys.values()) {
                String name = (String) get(key, "name");
                Object update = updates.get(name);
                String dynamic = update == null || update.equals("read-only") ? "" : update.toString();
                String deprecated = isDeprecated(type, key) ? "deprecated" : "";
                String kind = get(key, "type").toString();
                facts.put(name, String.join("\t", kind, initial(key), allowed(key), deprecated, dynamic));
            }
            found.put(server.getKey(), facts);
        }
        return found;
    }

    /** The class that defines the properties of a server, and the properties by name. */
    private record Definition(Class<?> type, Map<?, ?> keys) {}

    private static Map<String, Definition> definitions(Path folder) throws Exception {
        Map<String, Definition> found = new HashMap<>();
        try (Stream<Path> jars = Files.list(folder)) {
            URL[] urls = jars.map(Properties::url).toArray(URL[]::new);
            ClassLoader loader = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
            Thread.currentThread().setContextClassLoader(loader);
            for (String[] source : SOURCES) {
                Class<?> type = find(loader, source[1]);
                if (type != null && !found.containsKey(source[0])) {
                    Object definition = definition(type, Arrays.asList(source).subList(2, source.length));
                    Object keys = definition.getClass().getMethod("configKeys").invoke(definition);
                    found.put(source[0], new Definition(type, (Map<?, ?>) keys));
                }
            }
        }
        return found;
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(new IOException(e));
        }
    }

    private static Class<?> find(ClassLoader loader, String name) {
        try {
            return Class.forName(name, true, loader);
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    /** Returns the ConfigDef that the class has under one of these names: a field, or a method. */
    private static Object definition(Class<?> type, List<String> names) throws Exception {
        Object instance = type.getName().endsWith("$") ? type.getField("MODULE$").get(null) : null;
        for (String name : names) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    return open(field).get(instance);
                }
            }
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().equals(name) && method.getParameterCount() == 0) {
                    return open(method).invoke(instance);
                }
                // Connect asks Java which algorithms it has.
                if (method.getName().equals(name) && method.getParameterCount() == 1) {
                    Object system = open(method.getParameterTypes()[0].getField("SYSTEM")).get(null);
                    return open(method).invoke(instance, system);
                }
            }
        }
        throw new IllegalStateException(type + " has none of " + names);
    }

    private static <T extends AccessibleObject> T open(T member) {
        member.setAccessible(true);
        return member;
    }

    private static Object get(Object key, String field) throws ReflectiveOperationException {
        return key.getClass().getField(field).get(key);
    }

    /** Returns for each property of brokers if it can change while they run. */
    private static Map<?, ?> updates(ClassLoader loader) throws Exception {
        Class<?> type = find(loader, "org.apache.kafka.server.config.DynamicBrokerConfig");
        if (type != null) {
            return (Map<?, ?>) type.getMethod("dynamicConfigUpdateModes").invoke(null);
        }
        Class<?> scala = find(loader, "kafka.server.DynamicBrokerConfig$");
        return (Map<?, ?>) scala.getMethod("dynamicConfigUpdateModes").invoke(scala.getField("MODULE$").get(null));
    }

    private static boolean isDeprecated(Class<?> type, Object key) throws ReflectiveOperationException {
        String documentation = String.valueOf(get(key, "documentation"));
        Set<Boolean> marks = new HashSet<>();
        for (Field field : type.getDeclaredFields()) {
            boolean isName = field.getType() == String.class && Modifier.isStatic(field.getModifiers());
            if (isName && get(key, "name").equals(open(field).get(null))) {
                marks.add(field.isAnnotationPresent(Deprecated.class));
            }
        }
        return DEPRECATED.matcher(documentation).find() || marks.equals(Set.of(true));
    }

    /** Returns the default: "required" if there is none, and "null" for null. */
    private static String initial(Object key) throws ReflectiveOperationException {
        if (!(boolean) key.getClass().getMethod("hasDefault").invoke(key)) {
            return "required";
        }
        Object value = get(key, "defaultValue");
        String text = value instanceof List<?> list ? String.join(",", list.stream().map(String::valueOf).toList())
            : value instanceof Class<?> named ? named.getName() : String.valueOf(value);
        return text.equals("[hidden]") ? "" : text;
    }

    /** Returns the allowed values: [0,...,9], [a, b], or a word that the crate explains. */
    private static String allowed(Object key) throws ReflectiveOperationException {
        Object validator = get(key, "validator");
        if (validator == null) {
            return "";
        }
        String text = validator.toString();
        String type = get(key, "type").toString();
        if (type.equals("LIST")) {
            String choices = text.startsWith("[") && !text.contains(":") ? text.replaceAll("\\].*", "]") : "";
            String one = choices.isEmpty() ? "a" : choices.replaceAll("[\\[\\],].*?", " ").trim().split(" ")[0];
            boolean isFree = choices.isEmpty() && accepts(validator, key, List.of(one));
            String empty = accepts(validator, key, List.of()) ? "" : " non-empty";
            String gaps = isFree && !accepts(validator, key, List.of(one, "")) ? " no-gaps" : "";
            return (choices + empty + gaps).trim();
        }
        if (text.startsWith("[0.8.0,")) {
            return "release";
        }
        if (text.startsWith("[") && !text.contains(",...") && type.equals("STRING")) {
            String last = text.substring(text.lastIndexOf(' ') + 1, text.length() - 1);
            if (accepts(validator, key, last + "," + last)) {
                return "";
            }
            boolean isExact = last.equals(swapped(last)) || !accepts(validator, key, swapped(last));
            return (isExact ? "" : "(case insensitive) ") + text.replace("[null, ", "[");
        }
        if (text.startsWith("[") || text.startsWith("(case insensitive)")) {
            return text;
        }
        Function<Integer, Object> number = type.equals("SHORT") ? Integer::shortValue : value -> value;
        boolean isCount = (type.equals("SHORT") || type.equals("INT")) && !accepts(validator, key, number.apply(0));
        if (isCount && accepts(validator, key, number.apply(-1)) && accepts(validator, key, number.apply(1))) {
            return "[1,...] or -1";
        }
        return type.equals("STRING") && !accepts(validator, key, "") && accepts(validator, key, "a") ? "non-empty" : "";
    }

    private static String swapped(String word) {
        return word.equals(word.toUpperCase()) ? word.toLowerCase() : word.toUpperCase();
    }

    private static boolean accepts(Object validator, Object key, Object value) throws ReflectiveOperationException {
        for (Class<?> type : validator.getClass().getInterfaces()) {
            if (type.getSimpleName().equals("Validator")) {
                try {
                    Method check = open(type.getMethod("ensureValid", String.class, Object.class));
                    check.invoke(validator, get(key, "name"), value);
                    return true;
                } catch (InvocationTargetException e) {
                    return false;
                }
            }
        }
        return true;
    }
}
