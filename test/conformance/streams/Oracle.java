import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.state.*;

/**
 * Runs the cases of cases.ts in Kafka Streams. With the argument DIRECTORY, it reads cases from its input, and prints a
 * line with the results of each. With DIRECTORY BOOTSTRAP STEPS, it runs those steps on a cluster until it is killed.
 */
class Oracle {
    static final ObjectMapper JSON = new ObjectMapper();
    /** The stores outlast every case, so that only the grace decides which records count. */
    static final Duration RETENTION = Duration.ofDays(1);

    public static void main(String[] arguments) throws Exception {
        var settings = new Properties();
        settings.put("application.id", "oracle-kafka");
        settings.put("state.dir", arguments[0]);
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("statestore.cache.max.bytes", 0);
        settings.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        // By default, closed windows and unmatched records are emitted only once in each second of the wall clock.
        settings.put(StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_WINDOWED_AGGREGATION, 0L);
        settings.put(StreamsConfig.InternalConfig.EMIT_INTERVAL_MS_KSTREAMS_OUTER_JOIN_SPURIOUS_RESULTS_FIX, 0L);
        if (arguments.length > 1) {
            settings.put("bootstrap.servers", arguments[1]);
            settings.put("processing.guarantee", "exactly_once_v2");
            new KafkaStreams(topology(JSON.readTree(arguments[2])), settings).start();
            Thread.currentThread().join();
        }
        for (var each = JSON.readerFor(JsonNode.class).<JsonNode>readValues(System.in); each.hasNext(); )
            System.out.println(JSON.writeValueAsString(results(each.next(), settings)));
    }

    static List<?> results(JsonNode given, Properties settings) {
        try (var driver = new TopologyTestDriver(topology(given.get("steps")), settings)) {
            var text = Serdes.String();
            for (var record : given.get("records"))
                driver.createInputTopic("oracle-" + record.get("side").asText(), text.serializer(), text.serializer())
                    .pipeInput(record.get("key").asText(), record.get("value").textValue(), record.get("time").asLong());
            return driver.createOutputTopic("oracle-expected", text.deserializer(), text.deserializer())
                .readRecordsToList().stream()
                .map(record -> Map.of("key", record.key(), "value", record.value(), "time", record.timestamp()))
                .toList();
        }
    }

    static Topology topology(JsonNode steps) {
        var builder = new StreamsBuilder();
        KStream<String, String> stream = builder.stream("oracle-left");
        for (var step : steps) stream = withStep(builder, stream, step);
        stream.to("oracle-expected");
        return builder.build();
    }

    static KStream<String, String> withStep(StreamsBuilder builder, KStream<String, String> stream, JsonNode step) {
        boolean isLeft = step.path("left").asBoolean();
        ValueJoiner<String, String, String> pair = (value, other) -> value + "&" + (other == null ? "none" : other);
        var emit = step.path("emit").asText().equals("final") ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
        var grace = duration(step, "graceMs");
        return switch (step.get("type").asText()) {
            case "filter" -> stream.filter((key, value) -> Integer.parseInt(value) % 4 != 1);
            case "map" -> stream.mapValues(value -> String.valueOf(Integer.parseInt(value) * 7));
            case "flatMap" -> stream.flatMapValues(value ->
                IntStream.range(0, (Integer.parseInt(value) + 1) % 3).mapToObj(copy -> value + copy).toList());
            case "keyBy" -> stream.selectKey((key, value) -> "group" + Integer.parseInt(value) % 23);
            case "aggregate" -> stream.groupByKey().aggregate(() -> "", Oracle::append).toStream();
            case "window" -> windows(stream.groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(duration(step, "sizeMs"), grace).advanceBy(duration(step, "advanceMs")))
                .emitStrategy(emit)
                .aggregate(() -> "", Oracle::append,
                    Materialized.as(Stores.inMemoryWindowStore("windows", RETENTION, duration(step, "sizeMs"), false))));
            case "session" -> windows(stream.groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(duration(step, "gapMs"), grace))
                .emitStrategy(emit)
                .aggregate(() -> "", Oracle::append, (key, one, other) -> one + other,
                    Materialized.as(Stores.inMemorySessionStore("sessions", RETENTION))));
            case "joinTable" -> {
                KTable<String, String> table = builder.table("oracle-right");
                yield isLeft ? stream.leftJoin(table, pair) : stream.join(table, pair);
            }
            case "join" -> {
                KStream<String, String> other = builder.stream("oracle-right");
                var within = JoinWindows.ofTimeDifferenceAndGrace(duration(step, "withinMs"), grace);
                yield isLeft ? stream.leftJoin(other, pair, within) : stream.join(other, pair, within);
            }
            default -> throw new IllegalArgumentException("unknown step " + step);
        };
    }

    static String append(String key, String value, String all) {
        return all + " " + value;
    }

    /** A null value retracts a session that has become part of a longer one. */
    static KStream<String, String> windows(KTable<Windowed<String>, String> table) {
        return table.toStream().map((key, all) -> {
            var values = all == null ? " retracted" : Stream.of(all.split(" ")).sorted().collect(Collectors.joining(" "));
            return KeyValue.pair(key.key(), key.window().start() + "-" + key.window().end() + values);
        });
    }

    static Duration duration(JsonNode step, String name) {
        return Duration.ofMillis(step.path(name).asLong());
    }
}
