<?xml version="1.0" encoding="UTF-8"?>
<!-- The Java agents that Confluent's images carry, in the versions that `line.rs` sets. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>test.cpgen</groupId>
  <artifactId>agents</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>io.prometheus.jmx</groupId>
      <artifactId>jmx_prometheus_javaagent</artifactId>
      <version>${exporter.version}</version>
    </dependency>
    <dependency>
      <groupId>org.jolokia</groupId>
      <artifactId>jolokia-jvm</artifactId>
      <version>${jolokia.version}</version>
      <classifier>${jolokia.classifier}</classifier>
    </dependency>
  </dependencies>
</project>
