import { shellWord } from '@moldau/operations/terminal';
import { ADMIN, PROMETHEUS, securityFiles } from '../cluster/security-files.ts';

/**
 * Returns, for each client tool or library, a snippet that connects to the secured cluster. Snippets refer to files and
 * contain no password.
 */
export function clientLines(directory: string, brokers: readonly string[]): Record<string, readonly string[]> {
  const files = securityFiles(directory);
  const bootstrap = brokers.join(',');
  const [authority, password] = [files.authority, files.password(ADMIN)].map((path) => JSON.stringify(path));
  return {
    moldau: [`moldau topics list --bootstrap ${shellWord(bootstrap)} --config ${shellWord(files.admin)}`],
    kcat: [`kcat -b ${shellWord(bootstrap)} -F ${shellWord(files.kcat)} -L`],
    Java: [
      `kafka-topics.sh --bootstrap-server ${shellWord(bootstrap)} --command-config ${shellWord(files.admin)} --list`,
    ],
    SDK: [
      `await connect({ bootstrap: '${bootstrap}', securityProtocol: 'SASL_SSL', saslMechanism: 'SCRAM-SHA-512',`,
      `  sslTruststoreLocation: ${authority},`,
      `  username: '${ADMIN}', password: readFileSync(${password}, 'utf8') })`,
    ],
    KafkaJS: [
      `new Kafka({ brokers: ${JSON.stringify(brokers)},`,
      `  ssl: { ca: readFileSync(${authority}) },`,
      `  sasl: { mechanism: 'scram-sha-512', username: '${ADMIN}', password: readFileSync(${password}, 'utf8') } })`,
    ],
    'kafka-python': [
      `KafkaConsumer(bootstrap_servers='${bootstrap}', security_protocol='SASL_SSL', sasl_mechanism='SCRAM-SHA-512',`,
      `  ssl_cafile=${authority},`,
      `  sasl_plain_username='${ADMIN}', sasl_plain_password=open(${password}).read())`,
    ],
    'franz-go': [
      `authority, _ := os.ReadFile(${authority})`,
      `password, _ := os.ReadFile(${password})`,
      'roots := x509.NewCertPool()',
      'roots.AppendCertsFromPEM(authority)',
      `client, err := kgo.NewClient(kgo.SeedBrokers(${brokers.map((broker) => `"${broker}"`).join(', ')}),`,
      '  kgo.DialTLSConfig(&tls.Config{RootCAs: roots}),',
      `  kgo.SASL(scram.Auth{User: "${ADMIN}", Pass: string(password)}.AsSha512Mechanism()))`,
    ],
    Prometheus: [
      'scheme: https',
      `tls_config: { ca_file: ${authority} }`,
      `basic_auth: { username: ${PROMETHEUS}, password_file: ${JSON.stringify(files.password(PROMETHEUS))} }`,
    ],
  };
}
