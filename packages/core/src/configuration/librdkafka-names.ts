import type { GivenSetting } from './given-setting.ts';

/** The names that librdkafka and kcat have for client settings. */
const aliases: Readonly<Record<string, string>> = {
  'metadata.broker.list': 'bootstrap.servers',
  'sasl.mechanisms': 'sasl.mechanism',
  'sasl.username': 'username',
  'sasl.password': 'password',
  'ssl.ca.location': 'ssl.truststore.location',
  'ssl.ca.pem': 'ssl.truststore.certificates',
  'ssl.certificate.location': 'ssl.keystore.location',
  'ssl.certificate.pem': 'ssl.keystore.certificate.chain',
  'ssl.key.location': 'ssl.keystore.key.location',
  'ssl.key.pem': 'ssl.keystore.key',
};

/**
 * Pairs librdkafka's settings with the Java client's settings for the same purpose. If a file has both, the Java
 * client's take precedence.
 */
const purposes: readonly (readonly [alias: RegExp, own: RegExp])[] = [
  [/^metadata\./, /^bootstrap\.servers$/],
  [/^sasl\.mechanisms$/, /^sasl\.mechanism$/],
  [/^sasl\.(?:username|password)$/, /^sasl\.jaas\.config$/],
  [/^ssl\.ca\./, /^ssl\.truststore\.(?:location|certificates)$/],
  [/^ssl\.(?:certificate|key)\./, /^ssl\.keystore\.(?:location|key)$/],
];

/** Renames librdkafka's settings in one source. Adds a line to `notes` for each one that has no effect. */
export function withoutLibrdkafkaNames(
  layer: ReadonlyMap<string, GivenSetting>,
  usesSasl: boolean,
  notes: string[],
): Map<string, GivenSetting> {
  const renamed = new Map<string, GivenSetting>();
  for (const [name, setting] of layer) {
    const own = Object.hasOwn(aliases, name) ? aliases[name] : undefined;
    const rival = own && purposes.find(([alias]) => alias.test(name))?.[1];
    const winner = rival && [...layer.keys()].find((other) => other === own || rival.test(other));
    if (winner) notes.push(`${setting.origin}: no effect, because ${winner} is set`);
    else if (own && name.startsWith('sasl.') && !usesSasl)
      notes.push(`${setting.origin}: no effect, because security.protocol has no SASL`);
    else renamed.set(own ?? name, setting);
  }
  return renamed;
}
