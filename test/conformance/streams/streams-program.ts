import { join } from 'node:path';
import { mavenJars } from '../../kit/installation.ts';

const VERSION = '4.4.0';

/** Installs Kafka Streams if it is missing, and resolves to its version. */
export async function installStreams(): Promise<string> {
  await streamsJars();
  return VERSION;
}

/** Returns the arguments with which `java` runs a program of this folder. */
export async function streamsProgram(file: string): Promise<string[]> {
  const options = ['-Xmx200m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];
  return [...options, '-cp', join(await streamsJars(), '*'), join(import.meta.dirname, file)];
}

function streamsJars(): Promise<string> {
  return mavenJars(`kafka-streams-with-test-utils-${VERSION}`, join(import.meta.dirname, 'pom.xml'));
}
