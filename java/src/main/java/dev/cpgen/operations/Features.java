package dev.cpgen.operations;

import dev.cpgen.common.Refusal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.MetadataVersion;

/** Raises feature levels. A round that raises one always waits, so that the next one reads it back. */
final class Features {
    static final String QUORUM = "kraft.version";
    static final String METADATA = "metadata.version";
    /** The metadata version of cp-server, which has its own levels. */
    static final String ENTERPRISE = "confluent.metadata.version";

    /** The variable with the release of the image, such as `8.3`. */
    private static final String RELEASE = "CPGEN_PLATFORM_RELEASE";

    private final Admin admin;
    private final Operation operation;

    Features(Admin admin, Operation operation) {
        this.admin = admin;
        this.operation = operation;
    }

    /** Makes a static quorum dynamic. */
    List<String> makeQuorumDynamic() throws ExecutionException, InterruptedException {
        return raise(describe(), Map.of(QUORUM, (short) 1));
    }

    /** Raises the metadata version to the newest of the Kafka in this image, and then the features that come with it. */
    List<String> raiseToNewest() throws ExecutionException, InterruptedException, IOException {
        FeatureMetadata now = describe();
        MetadataVersion newest = MetadataVersion.latestProduction();
        Map<String, Short> version = Map.of(METADATA, newest.featureLevel());
        if (now.finalizedFeatures().containsKey(ENTERPRISE)) {
            // Only the controllers know the newest level, so they must run this release.
            List<String> older = olderController();
            if (!older.isEmpty()) return older;
            version = Map.of(ENTERPRISE, now.supportedFeatures().get(ENTERPRISE).maxVersion());
        }
        List<String> reasons = raise(now, version);
        if (!reasons.isEmpty()) return reasons;
        Map<String, Short> levels = new TreeMap<>();
        for (Feature feature : Feature.PRODUCTION_FEATURES)
            levels.put(feature.featureName(), feature.defaultLevel(newest));
        // The quorum has a stage of its own.
        levels.remove(QUORUM);
        return raise(now, levels);
    }

    private List<String> olderController() throws IOException {
        if (operation.jolokiaPort == null)
            throw new Refusal("The Job cannot see the version of the controllers. Turn kraft.formatGuard on");
        for (Map.Entry<Integer, String> controller : operation.controllers.entrySet()) {
            String own = System.getenv(RELEASE);
            if (own == null)
                throw new Refusal("The Job lacks the variable " + RELEASE + ". Render it with cpgen again");
            String host =
                    controller.getValue().substring(0, controller.getValue().lastIndexOf(':'));
            String bean = "kafka.server:type=app-info,id=" + controller.getKey();
            String theirs = release(
                    Jolokia.read(host, operation.jolokiaPort, bean, "Version").asText());
            if (!theirs.equals(own)) return List.of(host + " runs " + theirs + ", not " + own);
        }
        return List.of();
    }

    /** Returns `8.3` for `8.3.0-ce`. */
    private static String release(String version) {
        return version.replaceFirst("^(\\d+\\.\\d+).*", "$1");
    }

    private FeatureMetadata describe() throws ExecutionException, InterruptedException {
        return admin.describeFeatures().featureMetadata().get();
    }

    private List<String> raise(FeatureMetadata now, Map<String, Short> levels)
            throws ExecutionException, InterruptedException {
        Map<String, FeatureUpdate> updates = new TreeMap<>();
        levels.forEach((name, level) -> {
            FinalizedVersionRange finalized = now.finalizedFeatures().get(name);
            if ((finalized == null ? 0 : finalized.maxVersionLevel()) < level)
                updates.put(name, new FeatureUpdate(level, FeatureUpdate.UpgradeType.UPGRADE));
        });
        if (updates.isEmpty()) return List.of();
        admin.updateFeatures(updates, new UpdateFeaturesOptions()).all().get();
        updates.forEach((name, update) -> System.out.println("Raised " + name + " to " + update.maxVersionLevel()));
        return List.of("the new levels are read back");
    }
}
