import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mavenJars } from '../../kit/installation.ts';
import { AdapterSession } from '../adapter-session.ts';
import type { ForeignClient } from '../foreign-client.ts';

const pom = join(import.meta.dirname, 'pom.xml');
const version = /<version>(\d+\.\d+\.\d+)</.exec(readFileSync(pom, 'utf8'))![1]!;

/** Apache Kafka's own: it speaks the newest version of everything. */
export const java: ForeignClient = {
  name: 'java',
  async install() {
    await kafkaJars();
    return version;
  },
  connect: (bootstrap) => startJava(bootstrap),
};

/** The folder with the jars of Apache Kafka, tools included. */
export function kafkaJars(): Promise<string> {
  return mavenJars(`kafka-${version}`, pom);
}

/** What goes before the name of a class. Short lives: less compiling, less waiting for a second core. */
export async function javaOptions(): Promise<string[]> {
  return ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-cp', join(await kafkaJars(), '*')];
}

/** With a cluster to talk to, or without, for the tools alone. */
export async function startJava(...bootstrap: string[]): Promise<AdapterSession> {
  const program = join(import.meta.dirname, 'java-client.java');
  return new AdapterSession('java', [...(await javaOptions()), program, ...bootstrap]);
}
