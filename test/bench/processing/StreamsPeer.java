import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.state.Stores;

/** `sum` and `revenue` of topologies.ts. Arguments: BOOTSTRAP DIRECTORY NAME KIND. It runs until it is killed. */
public class StreamsPeer {
    public record Order(String customer, long cents, long placedAt, String note) {}
    public record Sum(long cents, String note) {}
    public record Total(long cents) {}
    public record Minute(long start, long cents) {}
    record Located(String country, Order order) {}

    static <T> Serde<T> json(Class<T> type) {
        var mapper = new ObjectMapper();
        return Serdes.serdeFrom((topic, value) -> {
            try {
                return value == null ? null : mapper.writeValueAsBytes(value);
            } catch (IOException error) {
                throw new UncheckedIOException(error);
            }
        }, (topic, bytes) -> {
            try {
                return bytes == null ? null : mapper.readValue(bytes, type);
            } catch (IOException error) {
                throw new UncheckedIOException(error);
            }
        });
    }

    public static void main(String[] arguments) throws Exception {
        String name = arguments[2];
        var settings = new Properties();
        settings.put("bootstrap.servers", arguments[0]);
        settings.put("state.dir", arguments[1]);
        settings.put("application.id", name);
        settings.put("main.consumer.group.instance.id", "static");
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("commit.interval.ms", 100);
        var text = Serdes.String();
        var builder = new StreamsBuilder();
        var orders = builder.stream(name + "-orders", Consumed.with(text, json(Order.class))
            .withTimestampExtractor((record, time) -> ((Order) record.value()).placedAt()));
        if (arguments[3].equals("sum")) {
            orders.groupByKey()
                .aggregate(() -> new Sum(0, ""), (key, order, sum) -> new Sum(sum.cents() + order.cents(), order.note()),
                    Materialized.with(text, json(Sum.class)))
                .toStream()
                .mapValues(sum -> new Total(sum.cents()))
                .to(name + "-out", Produced.with(text, json(Total.class)));
        } else {
            var countries = builder.globalTable("countries", Consumed.with(text, json(String.class)),
                Materialized.<String, String>as(Stores.inMemoryKeyValueStore("countries")));
            orders.join(countries, (key, order) -> order.customer(), (order, country) -> new Located(country, order))
                .map((key, located) -> KeyValue.pair(located.country(), located.order()))
                .groupByKey(Grouped.with(text, json(Order.class)))
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofSeconds(10)))
                .aggregate(() -> 0L, (key, order, sum) -> sum + order.cents(), Materialized.with(text, json(Long.class)))
                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                .toStream()
                .map((key, cents) -> KeyValue.pair(key.key(), new Minute(key.window().start(), cents)))
                .to(name + "-out", Produced.with(text, json(Minute.class)));
        }
        var streams = new KafkaStreams(builder.build(), settings);
        streams.setUncaughtExceptionHandler(error -> {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
            return null;
        });
        streams.start();
        Thread.currentThread().join();
    }
}
