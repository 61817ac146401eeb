import java.util.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Arguments: BOOTSTRAP TOPIC TOKEN_URL, then VALUE MECHANISM USER PASSWORD RECORDS for each attempt. Prints one line
 * per attempt, which is empty or contains the error.
 */
public class Write {
    static final String SECURITY = "org.apache.kafka.common.security.";

    public static void main(String[] words) {
        System.setProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls", words[2]);
        for (int at = 3; at < words.length; at += 5) {
            Map<String, Object> settings = login(words[at + 1], words[at + 2], words[at + 3], words[2]);
            settings.put("bootstrap.servers", words[0]);
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                for (int left = Integer.parseInt(words[at + 4]); left > 0; left--) {
                    producer.send(new ProducerRecord<>(words[1], words[at])).get();
                    if (left > 1) Thread.sleep(250);
                }
                System.out.println();
            } catch (Exception error) {
                Throwable cause = error;
                while (cause.getCause() != null) cause = cause.getCause();
                System.out.println(cause.toString().replace('\n', ' '));
            }
        }
        System.exit(0);
    }

    static Map<String, Object> login(String mechanism, String user, String password, String tokenUrl) {
        Map<String, Object> settings = new HashMap<>(Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", mechanism));
        String module = switch (mechanism) {
            case "PLAIN" -> "plain.PlainLoginModule required username=\"%s\" password=\"%s\";";
            case "OAUTHBEARER" -> "oauthbearer.OAuthBearerLoginModule required clientId=\"%s\" clientSecret=\"%s\";";
            default -> "scram.ScramLoginModule required username=\"%s\" password=\"%s\";";
        };
        settings.put("sasl.jaas.config", SECURITY + module.formatted(user, password));
        if (!mechanism.equals("OAUTHBEARER")) return settings;
        settings.put("sasl.login.callback.handler.class", SECURITY + "oauthbearer.OAuthBearerLoginCallbackHandler");
        settings.put("sasl.oauthbearer.token.endpoint.url", tokenUrl);
        // Refresh short-lived tokens after half of their lifetime.
        settings.put("sasl.login.refresh.window.factor", "0.5");
        settings.put("sasl.login.refresh.min.period.seconds", "0");
        settings.put("sasl.login.refresh.buffer.seconds", "0");
        return settings;
    }
}
