<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- The broker and tools of the last Apache Kafka 3.x, installed by `mvn dependency:copy-dependencies`. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>moldau</groupId>
  <artifactId>mirroring</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-tools</artifactId>
      <version>3.9.1</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>3.9.1</version>
    </dependency>
  </dependencies>
</project>
