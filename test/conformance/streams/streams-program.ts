import { join } from 'node:path';
import { STREAMS_VERSION, streamsJars } from '../../kit/clients/kafka-streams/jars.ts';

/** Installs Kafka Streams if it is missing, and resolves to its version. */
export async function installStreams(): Promise<string> {
  await streamsJars();
  return STREAMS_VERSION;
}

/** Returns the arguments with which `java` runs a program of this folder. */
export async function streamsProgram(file: string): Promise<string[]> {
  const options = ['-Xmx200m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC'];
  return [...options, '-cp', join(await streamsJars(), '*'), join(import.meta.dirname, file)];
}
