export const JAAS_FILE = 'java.security.auth.login.config';

/** The JAAS file that `KAFKA_OPTS` names, without Java's second `=` and without quotes around the path. */
export function jaasFileIn(kafkaOpts = ''): string | undefined {
  return systemProperties(kafkaOpts)
    .get(JAAS_FILE)
    ?.replace(/^=/, '')
    .replace(/^(["'])(.*)\1$/, '$2');
}

/** The `-Dname=value` of `KAFKA_OPTS`, split at white space as by Kafka's start script. The last one of a name wins, as in Java. */
export function systemProperties(kafkaOpts = ''): Map<string, string> {
  const properties = new Map<string, string>();
  for (const word of javaOptions(kafkaOpts)) {
    const [, name, value = ''] = /^-D([^=]+)(?:=(.*))?$/.exec(word) ?? [];
    if (name !== undefined) properties.set(name, value);
  }
  return properties;
}

/** Splits `KAFKA_OPTS` into words. The list form of a Compose file leaves quotes around the whole variable. */
export function javaOptions(kafkaOpts: string): string[] {
  return kafkaOpts
    .trim()
    .replace(/^(["'])(.*)\1$/s, '$2')
    .split(/\s+/);
}
