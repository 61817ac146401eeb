import java.util.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;

/** A producer with default settings. It sends each line of its standard input, and prints the line once it is acknowledged. */
public class SendLines {
    public static void main(String[] args) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", args[0]);
        try (Producer<String, String> producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (Scanner lines = new Scanner(System.in); lines.hasNextLine(); ) {
                String line = lines.nextLine();
                producer.send(new ProducerRecord<>(args[1], line)).get();
                System.out.println(line);
            }
        }
    }
}
