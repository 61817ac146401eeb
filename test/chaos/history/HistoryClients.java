import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;

/**
 * The Java client's part of the workload, one thread for each client. It reads the commands of java-clients.ts, repeats each
 * when it is done, and prints the events of events.ts. The topics are those of topics.ts.
 */
class HistoryClients {
    static final int PARTITIONS = 4;
    static final int ABORT_EVERY = 5;
    static final int SLOWDOWN = Integer.getInteger("slowdown");
    static final ObjectMapper JSON = new ObjectMapper();

    static final Map<String, Object> CONNECTION = new HashMap<>();
    static String prefix;
    static volatile boolean writing = true;
    static volatile boolean reading = true;
    static volatile TopicPartition newest;

    public static void main(String[] arguments) throws Exception {
        CONNECTION.put("bootstrap.servers", arguments[0]);
        prefix = arguments[1];
        for (String setting : List.of(arguments).subList(2, arguments.length)) {
            String[] parts = setting.split("=", 2);
            CONNECTION.put(parts[0], parts[1]);
        }
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        var writers = List.of(new Thread(new Client("java-plain")::write),
            new Thread(new Client("java-writer-0")::writeInTransactions), new Thread(new Client("java-writer-1")::writeInTransactions));
        var readers = List.of(new Thread(new Client("java-copier-0")::copy), new Thread(new Client("java-copier-1")::copy),
            new Thread(new Client("java-reader")::readAndCommit), new Thread(new Client("java-tail")::tail));
        var commands = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = commands.readLine()) != null; System.out.println(line)) {
            String[] words = line.split(" ");
            switch (words[0]) {
                case "start" -> List.of(writers, readers).forEach(threads -> threads.forEach(Thread::start));
                case "offer" -> newest = new TopicPartition(words[1], Integer.parseInt(words[2]));
                case "stop-writing" -> {
                    writing = false;
                    for (Thread thread : writers) thread.join();
                }
                case "stop-reading" -> {
                    reading = false;
                    for (Thread thread : readers) thread.join();
                }
                default -> throw new IllegalArgumentException("unknown command: " + line);
            }
        }
        Runtime.getRuntime().halt(0);
    }

    static class Client implements ConsumerRebalanceListener {
        final String name;
        int sends;
        int transactions;
        KafkaProducer<String, String> producer;
        /** The open transaction, or null. */
        String transaction;

        Client(String name) {
            this.name = name;
        }

        void write() {
            producer = producer(Map.of());
            for (int bursts = 1; writing; bursts++) {
                TopicPartition to = steady();
                try {
                    for (int left = random().nextInt(1, 30); left > 0; left--) send(to, null);
                } catch (KafkaException error) {
                    note(error);
                }
                if (bursts % 5 == 0) producer.flush(); // a slow cluster builds no backlog
                pause(300);
            }
            producer.close();
        }

        void writeInTransactions() {
            while (writing) {
                try {
                    initTransactions();
                    while (writing) {
                        begin();
                        for (TopicPartition to : List.of(steady(), newest == null ? steady() : newest))
                            for (int left = random().nextInt(1, 6); left > 0; left--) send(to, null);
                        end();
                        pause(800);
                    }
                } catch (KafkaException | IllegalStateException error) {
                    note(error);
                }
                closeProducer();
            }
        }

        /** Consume-transform-produce in a classic group. After an error both the producer and the consumer are replaced. */
        void copy() {
            String group = prefix + "java-copiers";
            while (reading) {
                try (var consumer = consumer(Map.of("group.id", group, "group.protocol", "classic", "session.timeout.ms", 10_000))) {
                    initTransactions();
                    consumer.subscribe(List.of(prefix + "input"), this);
                    while (reading) {
                        var records = poll(consumer, group);
                        if (records.isEmpty()) continue;
                        begin();
                        for (var record : records)
                            send(new TopicPartition(prefix + "copies", record.partition()), Map.of("group", group, "value", record.value()));
                        producer.sendOffsetsToTransaction(ends(records), consumer.groupMetadata());
                        if (end()) continue;
                        emit("type", "rewind", "client", name);
                        for (var partition : records.partitions()) consumer.seek(partition, records.records(partition).get(0).offset());
                    }
                } catch (KafkaException | IllegalStateException error) {
                    note(error);
                }
                closeProducer();
            }
        }

        /** Shares its group with the SDK's members, by the consumer protocol (KIP-848). */
        void readAndCommit() {
            String group = prefix + "readers";
            try (var consumer = consumer(Map.of("group.id", group, "group.protocol", "consumer"))) {
                consumer.subscribe(new SubscriptionPattern(prefix + "data[0-9]+"), this);
                while (reading) {
                    try {
                        var ends = ends(poll(consumer, group));
                        if (ends.isEmpty()) continue;
                        Map<String, Long> offsets = new HashMap<>();
                        ends.forEach((partition, end) -> offsets.put(partition.toString(), end.offset()));
                        double from = now();
                        consumer.commitSync(ends);
                        emit("type", "commit", "client", name, "group", group, "offsets", offsets, "from", from, "at", now());
                    } catch (KafkaException error) {
                        note(error);
                    }
                }
            }
        }

        void tail() {
            try (var consumer = consumer(Map.of())) {
                List<TopicPartition> partitions = new ArrayList<>();
                for (String topic : List.of("data0", "copies"))
                    for (int number = 0; number < PARTITIONS; number++) partitions.add(new TopicPartition(prefix + topic, number));
                consumer.assign(partitions);
                while (reading) poll(consumer, null);
            }
        }

        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            for (var partition : partitions) emit("type", "assign", "client", name, "partition", partition.toString());
        }

        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

        void initTransactions() {
            producer = producer(Map.of("transactional.id", prefix + name, "transaction.timeout.ms", 15_000));
            producer.initTransactions();
        }

        /** A transaction that is still open has no outcome in the history, so the checker treats it as unknown. */
        void closeProducer() {
            if (producer != null) producer.close(Duration.ZERO);
            producer = null;
        }

        void begin() {
            transaction = name + "/t" + transactions++;
            producer.beginTransaction();
        }

        /** Aborts the first and then every fifth transaction, and commits the others. Returns whether it committed. */
        boolean end() {
            if (transactions % ABORT_EVERY != 1) {
                producer.commitTransaction();
                emit("type", "end", "transaction", transaction, "outcome", "committed");
                return true;
            }
            // No commit is ever requested, so it must not become visible even if the abort fails.
            emit("type", "end", "transaction", transaction, "outcome", "aborted");
            if (random().nextDouble() < 0.7) producer.flush();
            producer.abortTransaction();
            return false;
        }

        void send(TopicPartition to, Map<String, String> copyOf) {
            String value = name + "/" + sends++;
            emit("type", "send", "client", name, "partition", to.toString(), "value", value, "transaction", transaction, "copyOf", copyOf);
            producer.send(new ProducerRecord<>(to.topic(), to.partition(), null, value), (at, error) -> {
                if (error == null) emit("type", "ack", "value", value, "offset", at.offset());
                else emit("type", "note", "text", value + ": " + error.getClass().getSimpleName());
            });
        }

        ConsumerRecords<String, String> poll(KafkaConsumer<String, String> consumer, String group) {
            pause(600);
            var polled = consumer.poll(Duration.ofMillis(500));
            for (var partition : polled.partitions()) {
                var records = polled.records(partition).stream().map(record -> List.of(record.offset(), record.value())).toList();
                emit("type", "poll", "client", name, "group", group, "partition", partition.toString(), "records", records);
            }
            return polled;
        }

        void note(Exception error) {
            emit("type", "note", "text", name + ": " + error + (error.getCause() == null ? "" : ", caused by " + error.getCause()));
        }
    }

    static KafkaProducer<String, String> producer(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.putAll(CONNECTION);
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    static KafkaConsumer<String, String> consumer(Map<String, Object> own) {
        Map<String, Object> settings = new HashMap<>(own);
        settings.putAll(CONNECTION);
        settings.putAll(Map.of("isolation.level", "read_committed",
            "auto.offset.reset", "earliest", "enable.auto.commit", false));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    /** The next offsets after these records, with the leader epoch of each partition's last record. */
    static Map<TopicPartition, OffsetAndMetadata> ends(ConsumerRecords<String, String> records) {
        Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
        for (var record : records)
            ends.put(new TopicPartition(record.topic(), record.partition()), new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), ""));
        return ends;
    }

    static TopicPartition steady() {
        return new TopicPartition(prefix + (random().nextBoolean() ? "input" : "data0"), random().nextInt(PARTITIONS));
    }

    /** Prints one event from pairs of name and value. A field whose value is null is left out. */
    static void emit(Object... pairs) {
        Map<Object, Object> event = new HashMap<>();
        for (int index = 0; index < pairs.length; index += 2) if (pairs[index + 1] != null) event.put(pairs[index], pairs[index + 1]);
        try {
            System.out.println(JSON.writeValueAsString(event));
        } catch (JsonProcessingException error) {
            throw new AssertionError(error);
        }
    }

    static double now() {
        return System.nanoTime() / 1000 / 1000.0;
    }

    static void pause(int meanMs) {
        Utils.sleep(random().nextInt(2 * meanMs * SLOWDOWN));
    }

    static ThreadLocalRandom random() {
        return ThreadLocalRandom.current();
    }
}
