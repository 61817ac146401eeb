/** The `-Dname=value` of `KAFKA_OPTS`, split at white space as by Kafka's start script. The last one of a name wins, as in Java. */
export function systemProperties(kafkaOpts = ''): Map<string, string> {
  const properties = new Map<string, string>();
  for (const word of javaOptions(kafkaOpts)) {
    const [, name, value = ''] = /^-D([^=]+)(?:=(.*))?$/.exec(word) ?? [];
    if (name !== undefined) properties.set(name, value);
  }
  return properties;
}

/** The list form of a compose file keeps quotes around the whole variable. */
export function javaOptions(kafkaOpts: string): string[] {
  return kafkaOpts
    .trim()
    .replace(/^(["'])(.*)\1$/s, '$2')
    .split(/\s+/);
}
