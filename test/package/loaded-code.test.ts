import { readFileSync } from 'node:fs';
import type { ConnectOptions } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { builds, roundTrip } from './round-trip.ts';
import { sharedProject } from './shared-project.ts';

const KAFKA_PACKAGES = ['kafka-transport', 'kafka-client', 'kafka-protocol'];

const project = sharedProject();
let cluster: TestCluster;
beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
});
afterAll(() => cluster.stop());

/** Returns the packages that have code in the loaded files. esbuild precedes each module with its path. */
async function loadedPackages(build: readonly string[], options: ConnectOptions, protocol: string): Promise<string[]> {
  const result = await roundTrip(project, build, { bootstrap: cluster.bootstrap, ...options });
  expect(result).toMatchObject({ protocol, value: 'drop' });
  const code = result.files!.map((file) => readFileSync(file, 'utf8')).join('\n');
  const paths = code.matchAll(/^\/\/ (?:packages|node_modules\/.*\/node_modules)\/((?:@[^/]+\/)?[^/]+)\//gm);
  return [...new Set(Array.from(paths, ([, name]) => name!))];
}

test.each(builds)("KT9: a client of Moldau loads no code for Kafka's protocol: %s of %s", async (...build) => {
  const loaded = await loadedPackages(build, {}, 'moldau');
  expect(loaded).toContain('@grpc/grpc-js');
  expect(loaded.filter((name) => [...KAFKA_PACKAGES, 'translation', 'protobufjs'].includes(name))).toEqual([]);
});

test.each(builds)("a client with the protocol 'kafka' loads no gRPC: %s of %s", async (...build) => {
  const loaded = await loadedPackages(build, { protocol: 'kafka' }, 'kafka');
  expect(loaded).toEqual(expect.arrayContaining(KAFKA_PACKAGES));
  expect(loaded).not.toContain('@grpc/grpc-js');
});
