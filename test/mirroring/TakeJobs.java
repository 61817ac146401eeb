import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.serialization.StringDeserializer;

/** BOOTSTRAP GROUP TOPIC COUNT: prints at least COUNT jobs of a share group, and all that follow at once. It rejects `bad`. */
public class TakeJobs {
    public static void main(String[] args) {
        Map<String, Object> settings = Map.of("bootstrap.servers", args[0], "group.id", args[1], "share.acknowledgement.mode", "explicit");
        try (ShareConsumer<String, String> consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(args[2]));
            for (int taken = 0; ; ) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(2));
                if (records.isEmpty() && taken >= Integer.parseInt(args[3])) return;
                for (ConsumerRecord<String, String> record : records) {
                    System.out.println(record.value());
                    consumer.acknowledge(record, record.value().equals("bad") ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
                    taken++;
                }
                for (Optional<? extends Exception> error : consumer.commitSync().values())
                    if (error.isPresent()) throw new IllegalStateException(error.get());
            }
        }
    }
}
