import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A share consumer that follows the rules in share-workers.ts. Arguments: bootstrap, group, topic. */
public class ShareWorker {
    public static void main(String[] args) throws InterruptedException {
        Map<String, Object> settings =
            Map.of("bootstrap.servers", args[0], "group.id", args[1], "share.acknowledgement.mode", "explicit");
        Set<Integer> renewed = new HashSet<>();
        try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(args[2]));
            for (;;) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                    int number = Integer.parseInt(record.value());
                    int count = record.deliveryCount().orElseThrow();
                    // A renewed record comes again with a later poll.
                    if (number % 100 == 11 && renewed.add(number)) {
                        consumer.acknowledge(record, AcknowledgeType.RENEW);
                        continue;
                    }
                    System.out.println(number + " " + count);
                    if (number < 0) Thread.sleep(Long.MAX_VALUE);
                    consumer.acknowledge(record, typeOf(number, count));
                }
            }
        }
    }

    static AcknowledgeType typeOf(int number, int count) {
        if (number % 100 == 7) return AcknowledgeType.REJECT;
        return number % 100 == 3 && count == 1 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT;
    }
}
