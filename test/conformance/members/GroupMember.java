import java.io.InputStream;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.Utils;

/** See group-member.ts. The fourth argument is the protocol: `classic` or `consumer`. */
class GroupMember implements ConsumerRebalanceListener {
    public static void main(String[] arguments) throws Exception {
        boolean classic = arguments[3].equals("classic");
        Map<String, Object> settings = new java.util.HashMap<>(Map.of(
            "bootstrap.servers", arguments[0], "group.id", arguments[1], "group.protocol", arguments[3],
            "auto.offset.reset", "earliest", "enable.auto.commit", false, "max.poll.records", 50));
        if (classic) settings.putAll(Map.of("session.timeout.ms", 6000, "heartbeat.interval.ms", 1000,
            "partition.assignment.strategy", "org.apache.kafka.clients.consumer.RangeAssignor"));
        String secured = System.getenv("CONFORMANCE_SECURED");
        if (secured != null) settings.putAll(Utils.propsToMap(Utils.loadProps(secured + "/admin.properties")));
        var bytes = new ByteArrayDeserializer();
        try (var consumer = new KafkaConsumer<byte[], byte[]>(settings, bytes, bytes)) {
            consumer.subscribe(List.of(arguments[2]), new GroupMember());
            InputStream end = System.in;
            while (end.available() == 0) {
                var records = consumer.poll(Duration.ofMillis(100));
                for (TopicPartition partition : records.partitions()) {
                    var some = records.records(partition);
                    say("read " + partition.partition() + " " + some.get(0).offset() + " " + some.get(some.size() - 1).offset());
                }
                try {
                    consumer.commitSync(Duration.ofSeconds(5));
                } catch (KafkaException error) {
                    say("uncommitted " + error.getClass().getSimpleName());
                }
            }
        }
    }

    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        say("assigned " + numbers(partitions));
    }

    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        say("revoked " + numbers(partitions));
    }

    static String numbers(Collection<TopicPartition> partitions) {
        return partitions.stream().map(partition -> "" + partition.partition()).collect(Collectors.joining(","));
    }

    static void say(String event) {
        System.out.println(System.currentTimeMillis() + " " + event);
    }
}
