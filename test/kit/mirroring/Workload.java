import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/** The Java clients of the mirroring tests. The arguments are a command, the bootstrap servers and the command's own. */
public class Workload {
    static final int VALUE_BYTES = 1024;
    static final Random random = new Random(1);
    static String bootstrap;

    public static void main(String[] args) throws Exception {
        bootstrap = args[1];
        switch (args[0]) {
            case "fill" -> { for (int i = 2; i < args.length; i++) fill(args[i].split(":")); }
            case "steady" -> steady(args[2], Integer.parseInt(args[3]), Integer.parseInt(args[4]));
            case "number" -> number(args[2], Integer.parseInt(args[3]), Integer.parseInt(args[4]));
            case "leave-open" -> leaveOpen(args[2]);
            case "process" -> process(args[2], args[3]);
            default -> throw new IllegalArgumentException(args[0]);
        }
    }

    /** TOPIC:MEBIBYTES:CODEC:KIND. Every fifth transaction is aborted, and keyed records overwrite and delete keys. */
    static void fill(String[] spec) {
        String topic = spec[0], kind = spec[3];
        boolean isTransactional = kind.equals("transactional"), isKeyed = kind.equals("keyed");
        Map<String, Object> settings = new HashMap<>(Map.of("compression.type", spec[2], "batch.size", 65536, "linger.ms", 20));
        if (isTransactional) settings.put("transactional.id", "fill");
        try (Producer<byte[], byte[]> producer = producer(settings)) {
            if (isTransactional) producer.initTransactions();
            for (int mebibyte = 0; mebibyte < Integer.parseInt(spec[1]); mebibyte++) {
                if (isTransactional) producer.beginTransaction();
                for (int i = 0; i < 1024; i++) {
                    byte[] key = isKeyed ? ("key" + random.nextInt(20_000)).getBytes() : null;
                    producer.send(new ProducerRecord<>(topic, key, isKeyed && i % 50 == 0 ? null : noise()), Workload::check);
                }
                if (!isTransactional) continue;
                producer.flush();
                if (mebibyte % 5 == 4) producer.abortTransaction();
                else producer.commitTransaction();
            }
        }
    }

    static void steady(String topic, int recordsPerSecond, int seconds) throws Exception {
        try (Producer<byte[], byte[]> producer = producer(Map.of("linger.ms", 20, "batch.size", 65536, "delivery.timeout.ms", 300_000, "max.block.ms", 300_000))) {
            long start = System.nanoTime();
            for (long sent = 0; sent < (long) recordsPerSecond * seconds; sent++) {
                while (sent > (System.nanoTime() - start) / 1e9 * recordsPerSecond) Thread.sleep(5);
                producer.send(new ProducerRecord<>(topic, noise()), Workload::check);
            }
        }
    }

    static void number(String topic, int from, int to) {
        try (Producer<byte[], byte[]> producer = producer(Map.of())) {
            for (int n = from; n < to; n++) {
                byte[] text = String.valueOf(n).getBytes();
                producer.send(new ProducerRecord<>(topic, text, text), Workload::check);
            }
        }
    }

    /** Commits one transaction, and exits in the middle of the next. */
    static void leaveOpen(String topic) {
        Producer<byte[], byte[]> producer = producer(Map.of("transactional.id", "open", "transaction.timeout.ms", 900_000));
        producer.initTransactions();
        for (String value : List.of("committed", "open")) {
            producer.beginTransaction();
            for (int i = 0; i < 10; i++) producer.send(new ProducerRecord<>(topic, value.getBytes()), Workload::check);
            producer.flush();
            if (value.equals("committed")) producer.commitTransaction();
        }
        Runtime.getRuntime().halt(0);
    }

    /** Copies records exactly once until its standard input has a byte, and prints the count after each transaction. */
    static void process(String input, String output) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "group.id", "processor", "enable.auto.commit", false,
            "isolation.level", "read_committed", "auto.offset.reset", "earliest", "max.poll.records", 50);
        try (Consumer<byte[], byte[]> consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
             Producer<byte[], byte[]> producer = producer(Map.of("transactional.id", "processor"))) {
            producer.initTransactions();
            consumer.subscribe(List.of(input));
            for (int total = 0; System.in.available() == 0; ) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(Duration.ofMillis(200));
                if (records.isEmpty()) continue;
                Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
                producer.beginTransaction();
                for (ConsumerRecord<byte[], byte[]> record : records) {
                    producer.send(new ProducerRecord<>(output, record.key(), record.value()));
                    offsets.put(new TopicPartition(input, record.partition()), new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), ""));
                }
                producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
                producer.commitTransaction();
                System.out.println(total += records.count());
            }
        }
    }

    static Producer<byte[], byte[]> producer(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.put("bootstrap.servers", bootstrap);
        return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    static byte[] noise() {
        byte[] value = new byte[VALUE_BYTES];
        random.nextBytes(value);
        return value;
    }

    static void check(RecordMetadata metadata, Exception error) {
        if (error == null) return;
        error.printStackTrace();
        Runtime.getRuntime().halt(1);
    }
}
