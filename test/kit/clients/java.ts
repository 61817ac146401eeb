import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mavenJars } from '../installation.ts';
import { AdapterSession } from './adapter-session.ts';
import type { ThirdPartyClient } from './third-party-client.ts';

const pom = join(import.meta.dirname, 'pom.xml');
const version = /<version>(\d+\.\d+\.\d+)</.exec(readFileSync(pom, 'utf8'))![1]!;

/** Apache Kafka's own client. It uses the newest version of every API. */
export const java: ThirdPartyClient = {
  name: 'java',
  async install() {
    await kafkaJars();
    return version;
  },
  connect: (bootstrap) => startJava(bootstrap),
};

/** Returns the folder with the jars of Apache Kafka, including the tools. */
export function kafkaJars(): Promise<string> {
  return mavenJars(`kafka-${version}`, pom);
}

/** Returns the JVM options and the class path. The options suit short runs: less JIT work, and a single GC thread. */
export async function javaOptions(): Promise<string[]> {
  return ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', join(await kafkaJars(), '*')];
}

/** Starts the Java adapter. Without a bootstrap address it can only run tools. */
export async function startJava(...bootstrap: string[]): Promise<AdapterSession> {
  const program = join(import.meta.dirname, 'java-client.java');
  return new AdapterSession('java', [...(await javaOptions()), program, ...bootstrap]);
}
