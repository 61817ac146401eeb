import java.io.PrintStream;
import java.io.BufferedOutputStream;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Usage: BOOTSTRAP TOPIC GROUP… Prints each committed record of the topic as `record PARTITION VALUE`. Then it joins each
 * group, and prints the first record that it gets from each partition as `GROUP PARTITION VALUE`.
 */
public class ReadCopy {
  static final Duration POLL = Duration.ofMillis(200);

  public static void main(String[] args) {
    var out = new PrintStream(new BufferedOutputStream(System.out));
    List<TopicPartition> partitions;
    try (var consumer = open(args[0], null)) {
      partitions = consumer.partitionsFor(args[1]).stream().map(p -> new TopicPartition(p.topic(), p.partition())).toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      var ends = consumer.endOffsets(partitions);
      while (partitions.stream().anyMatch(p -> consumer.position(p) < ends.get(p)))
        for (var record : consumer.poll(POLL)) out.println("record " + record.partition() + " " + record.value());
    }
    for (var group : Arrays.copyOfRange(args, 2, args.length))
      try (var consumer = open(args[0], group)) {
        consumer.subscribe(List.of(args[1]));
        for (var seen = new HashSet<Integer>(); seen.size() < partitions.size(); )
          for (var record : consumer.poll(POLL)) {
            if (!seen.add(record.partition())) continue;
            out.println(group + " " + record.partition() + " " + record.value());
            consumer.pause(List.of(new TopicPartition(args[1], record.partition())));
          }
      }
    out.flush();
  }

  static KafkaConsumer<String, String> open(String bootstrap, String group) {
    var settings = new HashMap<String, Object>(Map.of(
        "bootstrap.servers", bootstrap, "isolation.level", "read_committed", "enable.auto.commit", false,
        "auto.offset.reset", "none", "allow.auto.create.topics", false, "max.poll.records", 10_000));
    if (group != null) settings.put("group.id", group);
    return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }
}
