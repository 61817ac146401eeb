<project xmlns="http://maven.apache.org/POM/4.0.0">
  <!-- Kafka Streams, its state store and its test driver, installed by `mvn dependency:copy-dependencies`. -->
  <modelVersion>4.0.0</modelVersion>
  <groupId>moldau</groupId>
  <artifactId>streams</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams</artifactId>
      <version>4.4.0</version>
    </dependency>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-streams-test-utils</artifactId>
      <version>4.4.0</version>
    </dependency>
  </dependencies>
</project>
