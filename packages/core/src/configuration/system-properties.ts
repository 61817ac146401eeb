export const JAAS_FILE = 'java.security.auth.login.config';

/** The path of the JAAS file that `KAFKA_OPTS` names, without quotes. Java's form `-Dname==path` is accepted too. */
export function jaasFileIn(kafkaOpts = ''): string | undefined {
  return systemProperties(kafkaOpts)
    .get(JAAS_FILE)
    ?.replace(/^=/, '')
    .replace(/^(["'])(.*)\1$/, '$2');
}

/**
 * Returns the `-Dname=value` options in `KAFKA_OPTS`, which is split at white space as Kafka's start script does. If a
 * name occurs twice, the last value wins, as in Java.
 */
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
