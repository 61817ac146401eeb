import java.util.*;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/** Writes, commits offsets and commits transactions with default settings. steady-clients.ts describes the output. */
public class SteadyClients {
  interface Request {
    void send(int number) throws Exception;
  }

  public static void main(String[] args) {
    String bootstrap = args[0], topic = args[1];
    int partitions = Integer.parseInt(args[2]), groups = Integer.parseInt(args[3]);
    var producer = producer(Map.of("bootstrap.servers", bootstrap));
    repeat("write", () -> n -> producer.send(new ProducerRecord<>(topic, n % partitions, null, "java")).get());
    repeat("commit", () -> {
      var consumers = new ArrayList<KafkaConsumer<String, String>>();
      for (int i = 0; i < groups; i++) {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "group.id", "java-" + i);
        consumers.add(new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer()));
      }
      return n -> consumers.get(n % groups).commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(n)));
    });
    repeat("transaction", () -> {
      var producers = new ArrayList<KafkaProducer<String, String>>();
      for (int i = 0; i < groups; i++) {
        producers.add(producer(Map.of("bootstrap.servers", bootstrap, "transactional.id", "java-" + i)));
        producers.get(i).initTransactions();
      }
      return n -> {
        var transactional = producers.get(n % groups);
        transactional.beginTransaction();
        transactional.send(new ProducerRecord<>(topic, n % partitions, null, "java"));
        transactional.commitTransaction();
      };
    });
  }

  static KafkaProducer<String, String> producer(Map<String, Object> settings) {
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  static void repeat(String kind, Callable<Request> prepare) {
    new Thread(() -> {
      try {
        Request request = prepare.call();
        for (int number = 0; ; number++) {
          long start = System.nanoTime();
          request.send(number);
          System.out.println(kind + " " + (System.nanoTime() - start) / 1_000_000);
          Thread.sleep(50);
        }
      } catch (Exception error) {
        System.out.println("failed " + kind + ": " + error);
      }
    }).start();
  }
}
