import { join } from 'node:path';
import { mavenJars } from '../../installation.ts';

export const STREAMS_VERSION = '4.4.0';

/** Installs Kafka Streams if it is missing, and resolves to the folder of its jars. */
export function streamsJars(): Promise<string> {
  return mavenJars(`kafka-streams-with-test-utils-${STREAMS_VERSION}`, join(import.meta.dirname, 'pom.xml'));
}
