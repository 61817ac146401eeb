import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.tools.TransactionalMessageCopier;

/** Kafka's copier has no authentication option, so this makes the settings of a file the defaults of its clients. */
public class SecuredCopier {
    public static void main(String[] options) throws Exception {
        String file = System.getenv("CONFORMANCE_SECURED") + "/admin.properties";
        Map<String, String> settings = Utils.propsToStringMap(Utils.loadProps(file));
        for (Class<?> client : List.of(ProducerConfig.class, ConsumerConfig.class)) {
            Field field = client.getDeclaredField("CONFIG");
            field.setAccessible(true);
            ConfigDef known = (ConfigDef) field.get(null);
            settings.forEach((name, value) -> {
                ConfigDef.ConfigKey key = known.configKeys().remove(name);
                known.define(name, key.type, value, key.importance, key.documentation);
            });
        }
        TransactionalMessageCopier.main(options);
    }
}
