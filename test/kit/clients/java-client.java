import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.utils.internals.Exit;

/** Implements the line protocol of adapter-session.ts. It also runs Kafka's tools inside this process. */
class JavaClient {
    static final ObjectMapper json = new ObjectMapper();
    static final Duration POLL_TIMEOUT = Duration.ofSeconds(30);

    final String bootstrap;
    final Admin admin;
    final KafkaConsumer<byte[], byte[]> consumer;
    KafkaProducer<byte[], byte[]> pouring;
    /** The numbers of the records whose delivery failed. */
    final ConcurrentLinkedQueue<Integer> failed = new ConcurrentLinkedQueue<>();

    JavaClient(String bootstrap) {
        this.bootstrap = bootstrap;
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
        consumer = new KafkaConsumer<>(
            Map.of("bootstrap.servers", bootstrap), new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }

    public static void main(String[] arguments) throws IOException {
        PrintStream responses = System.out;
        System.setOut(System.err);
        JavaClient client = arguments.length == 0 ? null : new JavaClient(arguments[0]);
        Scanner calls = new Scanner(System.in, "UTF-8");
        while (calls.hasNextLine()) {
            JsonNode call = json.readTree(calls.nextLine());
            Map<String, Object> response;
            try {
                Object result = call.get(0).asText().equals("tool") ? runTool(call) : client.handle(call);
                response = result == null ? Map.of() : Map.of("result", result);
            } catch (Exception error) {
                response = Map.of("error", String.valueOf(error));
            }
            responses.println(json.writeValueAsString(response));
        }
        System.exit(0);
    }

    Object handle(JsonNode call) throws Exception {
        String topic = call.path(1).asText();
        switch (call.get(0).asText()) {
            case "createTopic":
                Map<String, String> configs = json.convertValue(call.get(3), Map.class);
                NewTopic created = new NewTopic(topic, call.get(2).asInt(), (short) 3).configs(configs);
                return admin.createTopics(List.of(created)).all().get();
            case "deleteTopic":
                return admin.deleteTopics(List.of(topic)).all().get();
            case "addPartitions":
                return admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(call.get(2).asInt()))).all().get();
            case "alterConfig":
                ConfigEntry entry = new ConfigEntry(call.get(2).asText(), call.get(3).asText());
                var change = List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET));
                return admin.incrementalAlterConfigs(Map.of(resource(topic), change)).all().get();
            case "describeConfig":
                var described = admin.describeConfigs(List.of(resource(topic))).all().get();
                return described.get(resource(topic)).get(call.get(2).asText()).value();
            case "topics":
                return admin.listTopics().names().get();
            case "leaders":
                var partitions = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
                return partitions.stream().map(partition -> partition.leader().id()).toList();
            case "produce":
                return produce(topic, call.get(2).asText(), call.get(3));
            case "pour":
                return pour(topic, call.get(2).asInt(), call.get(3).asInt(), call.get(4).asInt());
            case "endPour":
                return endPour();
            case "consume":
                return consume(new TopicPartition(topic, call.get(2).asInt()), call.get(3).asInt());
            case "readInGroup":
                return readInGroup(topic, call.get(2).asText(), call.get(3).asInt());
            case "offsetAt":
                TopicPartition topicPartition = new TopicPartition(topic, call.get(2).asInt());
                var found = consumer.offsetsForTimes(Map.of(topicPartition, call.get(3).asLong())).get(topicPartition);
                return found == null ? -1 : found.offset();
            default:
                throw new IllegalArgumentException(call.get(0).asText());
        }
    }

    Object produce(String topic, String codec, JsonNode records) throws Exception {
        // linger.ms is long enough to fill batches, even when the JVM starts slowly.
        Map<String, Object> settings =
            Map.of("bootstrap.servers", bootstrap, "compression.type", codec, "linger.ms", 100);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            List<Future<?>> acknowledged = new ArrayList<>();
            for (JsonNode record : records) {
                List<Header> headers = new ArrayList<>();
                for (JsonNode header : record.get("headers"))
                    headers.add(new RecordHeader(header.get(0).asText(), bytes(header.get(1))));
                Long timestamp = record.has("timestamp") ? record.get("timestamp").asLong() : null;
                acknowledged.add(producer.send(new ProducerRecord<>(topic, record.get("partition").asInt(), timestamp,
                    bytes(record.get("key")), bytes(record.get("value")), headers)));
            }
            producer.flush();
            for (Future<?> one : acknowledged) one.get();
        }
        return null;
    }

    Object pour(String topic, int first, int count, int deliveryMs) {
        if (pouring == null) {
            Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", bootstrap));
            if (deliveryMs > 0)
                settings.putAll(Map.of("delivery.timeout.ms", deliveryMs, "request.timeout.ms", deliveryMs / 2));
            pouring = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        }
        int before = failed.size();
        for (int next = first; next < first + count; next++) {
            int number = next;
            byte[] value = String.valueOf(number).getBytes(StandardCharsets.UTF_8);
            pouring.send(new ProducerRecord<>(topic, number % 3, null, value), (metadata, error) -> {
                if (error != null) failed.add(number);
            });
        }
        pouring.flush();
        return failed.stream().skip(before).toList();
    }

    Object endPour() {
        double retries = pouring.metrics().values().stream()
            .filter(metric -> metric.metricName().name().equals("record-retry-total")
                && metric.metricName().group().equals("producer-metrics"))
            .mapToDouble(metric -> (Double) metric.metricValue()).sum();
        pouring.close();
        return Map.of("failed", failed.size(), "retries", (long) retries);
    }

    Object consume(TopicPartition topicPartition, int count) {
        consumer.assign(List.of(topicPartition));
        consumer.seekToBeginning(List.of(topicPartition));
        List<Object> records = new ArrayList<>();
        while (records.size() < count) {
            var some = consumer.poll(POLL_TIMEOUT);
            if (some.isEmpty()) throw new IllegalStateException(records.size() + " of " + count + " records");
            for (ConsumerRecord<byte[], byte[]> record : some) {
                List<Object> headers = new ArrayList<>();
                for (Header header : record.headers()) headers.add(new Object[] {header.key(), header.value()});
                records.add(new Read(record.partition(), record.offset(), record.timestamp(), record.key(),
                    record.value(), headers));
            }
        }
        return records;
    }

    Object readInGroup(String topic, String group, int count) {
        Map<String, Object> settings =
            Map.of("bootstrap.servers", bootstrap, "group.id", group, "auto.offset.reset", "earliest");
        List<Object> positions = new ArrayList<>();
        try (var member = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            member.subscribe(List.of(topic));
            while (positions.size() < count)
                for (var record : member.poll(Duration.ofMillis(100)))
                    positions.add(Map.of("partition", record.partition(), "offset", record.offset()));
        }
        return positions;
    }

    /** Jackson encodes byte arrays as base64. */
    record Read(int partition, long offset, long timestamp, byte[] key, byte[] value, List<Object> headers) {}

    static byte[] bytes(JsonNode text) {
        return text.isNull() ? null : Base64.getDecoder().decode(text.asText());
    }

    static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    /**
     * Handles `["tool", class, arguments, input]`. Returns the tool's exit code, and its output until it first tried to
     * exit.
     */
    static Object runTool(JsonNode call) throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream out = System.out, err = System.err;
        InputStream in = System.in;
        List<Object> end = new ArrayList<>();
        List<Runnable> hooks = new ArrayList<>();
        Exit.setShutdownHookAdder((name, hook) -> hooks.add(hook));
        Exit.setExitProcedure((code, message) -> {
            hooks.forEach(Runnable::run);
            hooks.clear();
            end.addAll(List.of(code, output.toString(StandardCharsets.UTF_8)));
            throw new ToolEnded(); // some tools catch this, print an error, and exit again
        });
        try {
            System.setOut(new PrintStream(output, true));
            System.setErr(System.out);
            System.setIn(new ByteArrayInputStream(call.get(3).asText().getBytes(StandardCharsets.UTF_8)));
            Class<?> tool = Class.forName("org.apache.kafka.tools." + call.get(1).asText());
            tool.getMethod("main", String[].class).invoke(null, (Object) json.convertValue(call.get(2), String[].class));
            hooks.forEach(Runnable::run);
        } catch (InvocationTargetException error) {
            if (!(error.getCause() instanceof ToolEnded)) end.addAll(List.of(1, output + String.valueOf(error.getCause())));
        } finally {
            System.setOut(out);
            System.setErr(err);
            System.setIn(in);
        }
        end.addAll(List.of(0, output.toString(StandardCharsets.UTF_8)));
        return Map.of("exit", end.get(0), "output", end.get(1));
    }

    static class ToolEnded extends RuntimeException {}
}
