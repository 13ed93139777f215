import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.ClassNode;

/**
 * Prints what the classes of a jar refer to in vain. Each argument is a class path: our jar, and then its libraries. A line
 * has the argument's position, our class, and the class, method or field that is missing. `jdeps` sees only classes.
 */
public class Links {
    private final URLClassLoader files;
    private final Map<String, ClassNode> classes = new HashMap<>();

    private Links(URLClassLoader files) {
        this.files = files;
    }

    public static void main(String[] classPaths) throws IOException {
        for (int position = 0; position < classPaths.length; position++) {
            List<URL> urls = new ArrayList<>();
            for (String path : classPaths[position].split(":")) urls.add(new File(path).toURI().toURL());
            // It follows the Class-Path of a manifest, as the JVM of a pod does.
            try (URLClassLoader files = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
                    JarFile jar = new JarFile(urls.get(0).getPath())) {
                Links links = new Links(files);
                for (JarEntry entry : jar.stream().toList()) {
                    if (!entry.getName().endsWith(".class")) continue;
                    for (String missing : links.missing(new ClassReader(jar.getInputStream(entry))))
                        System.out.println(position + " " + entry.getName().replace(".class", "") + " " + missing);
                }
            }
        }
    }

    private Set<String> missing(ClassReader reader) {
        Set<String> missing = new TreeSet<>();
        // A remapper is asked for every name in a class, also in lambdas and method references.
        Remapper names = new Remapper() {
            @Override
            public String map(String name) {
                if (find(name) == null) missing.add(name);
                return name;
            }

            @Override
            public String mapMethodName(String owner, String name, String type) {
                return mapFieldName(owner, name, type);
            }

            @Override
            public String mapFieldName(String owner, String name, String type) {
                boolean isKnown = !owner.startsWith("[") && find(owner) != null;
                if (isKnown && !has(owner, name, type, reader.getClassName())) missing.add(owner + "." + name + type);
                return name;
            }
        };
        reader.accept(new ClassRemapper(new ClassNode(), names), ClassReader.SKIP_DEBUG);
        if ((reader.getAccess() & Opcodes.ACC_ABSTRACT) == 0) missing.addAll(unimplemented(reader.getClassName()));
        return missing;
    }

    /** True if a class has or inherits a member that `user` may see. */
    private boolean has(String owner, String name, String type, String user) {
        for (ClassNode node : name.equals("<init>") ? List.of(find(owner)) : ancestry(owner)) {
            List<Integer> found = new ArrayList<>();
            for (var method : node.methods) if (method.name.equals(name) && method.desc.equals(type)) found.add(method.access);
            for (var field : node.fields) if (field.name.equals(name) && field.desc.equals(type)) found.add(field.access);
            if (found.isEmpty()) continue;
            boolean isOwn = node.name.startsWith("dev/cpgen/") || node.name.equals(user);
            return isOwn || (found.get(0) & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) != 0;
        }
        return false;
    }

    /** Returns the abstract methods that a class inherits and does not implement. */
    private Set<String> unimplemented(String name) {
        Set<String> needed = new HashSet<>();
        Set<String> implemented = new HashSet<>();
        for (ClassNode node : ancestry(name))
            for (var method : node.methods)
                ((method.access & Opcodes.ACC_ABSTRACT) == 0 ? implemented : needed).add(name + "." + method.name + method.desc);
        needed.removeAll(implemented);
        return needed;
    }

    private List<ClassNode> ancestry(String name) {
        ClassNode node = name == null ? null : find(name);
        if (node == null) return List.of();
        List<ClassNode> all = new ArrayList<>(List.of(node));
        all.addAll(ancestry(node.superName));
        for (String parent : node.interfaces) all.addAll(ancestry(parent));
        return all;
    }

    /** Returns the declarations of a class, or null. */
    private ClassNode find(String name) {
        return classes.computeIfAbsent(name, none -> {
            try (var bytes = files.getResourceAsStream(name + ".class")) {
                if (bytes == null) return null;
                ClassNode node = new ClassNode();
                new ClassReader(bytes).accept(node, ClassReader.SKIP_CODE);
                return node;
            } catch (IOException error) {
                throw new IllegalStateException(name, error);
            }
        });
    }
}
