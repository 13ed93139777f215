package io.confluent.connect.avro;

import java.io.File;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.json.JsonConverter;

/** Stands in for Confluent's converter, which cannot be had: it writes JSON with its schema in the place of Avro. */
public class AvroConverter extends JsonConverter {
  private static final String REGISTRY = "schema.registry.url";

  /** Fails where it is not told where the Schema Registry is, or lacks the CA for its TLS. */
  @Override
  public void configure(Map<String, ?> configs, boolean isKey) {
    if (configs.get(REGISTRY) == null) {
      throw new ConfigException(REGISTRY + " is missing");
    }
    Object store = configs.get("schema.registry.ssl.truststore.location");
    if (configs.get(REGISTRY).toString().startsWith("https:") && (store == null || !new File(store.toString()).isFile())) {
      throw new ConfigException("unable to find valid certification path to " + configs.get(REGISTRY));
    }
    super.configure(new HashMap<>(configs), isKey);
  }
}
