package dev.cpgen.provision.state;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.cpgen.common.Refusal;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The files of a scope, as the kubelet mounts them.
 *
 * <p>Manifests have no order: after a revert they are the same as before. But the kubelet writes a file with the content
 * that its ConfigMap has at that moment. So of two pods, the one with the later modification time has the later values,
 * however long ago it started and however much the other one's files lag.
 */
public final class Mount {
    private static final String INDEX = "index.json";

    private final Path folder;
    private final Path index;
    private final Map<Path, Long> times = new HashMap<>();

    public Mount(Path folder, Path indexFolder) {
        this.folder = folder;
        index = indexFolder.resolve(INDEX);
    }

    /** Reads part 0, and the parts that belong to the same state. */
    public Snapshot read() throws IOException {
        times.clear();
        Index scopes = read(index, Index.class, Index.FORMAT);
        List<State> parts = new ArrayList<>();
        State whole = new State();
        long seenAt = times.get(index);
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder, "*.json")) {
            for (Path path : paths) {
                State part = path.equals(index) ? null : read(path, State.class, State.FORMAT);
                if (part == null) continue;
                parts.add(part);
                if (part.part == 0) whole = part;
                if (part.part == 0 && scopes == null) seenAt = times.get(path);
            }
        }
        Set<Integer> numbers = new HashSet<>();
        for (State part : parts) {
            if (part.state.equals(whole.state) && numbers.add(part.part) && part.part > 0) whole.add(part);
        }
        return new Snapshot(whole, scopes, seenAt, whole.part == 0 && numbers.size() == whole.parts);
    }

    private <T> T read(Path file, Class<T> type, int format) throws IOException {
        // The time comes first, so that it is never later than the content.
        times.put(file, writtenAt(file));
        try {
            JsonNode tree = Json.MAPPER.readTree(Files.readAllBytes(file));
            if (tree.path("format").asInt() > format)
                throw new Refusal(file + " is from a newer cpgen. Apply all manifests of the platform again");
            return Json.MAPPER.treeToValue(tree, type);
        } catch (NoSuchFileException missing) {
            return null;
        } catch (JsonProcessingException error) {
            throw new Refusal(file + " is damaged: " + error.getOriginalMessage() + ". Render and apply it again");
        }
    }

    public boolean isUnchanged() {
        return times.entrySet().stream().allMatch(file -> writtenAt(file.getKey()) == file.getValue());
    }

    /** Returns the modification time of a file in milliseconds, or 0 if it is missing. */
    public static long writtenAt(Path file) {
        return file.toFile().lastModified();
    }
}
