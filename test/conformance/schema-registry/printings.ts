import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { createFileRegistry, fromBinary } from '@bufbuild/protobuf';
import { FileDescriptorSetSchema } from '@bufbuild/protobuf/wkt';
import type { SchemaType } from '@moldau/schema-formats';
import { RegistryClient } from '@moldau/schemas/internal';
import { CONFLUENT_REGISTRY_VERSION, installConfluentRegistry } from '../../kit/clients/install-confluent.ts';
import { runProgram } from '../../kit/run-program.ts';
import { avroJars, runAvroProgram } from '../avro/oracle.ts';
import { randomSpelling } from '../avro/random-spelling.ts';
import type { ConformanceTest, Step } from '../conformance-test.ts';
import { installPython } from './python-client.ts';
import { randomProto } from './random-proto.ts';

const CONCURRENCY = 50;

/** The text that another program prints for a schema finds the version that has the original text, and the reverse. */
export function schemaPrintings(cases: number): ConformanceTest {
  return {
    name: 'schema-printings',
    async install() {
      await Promise.all([avroJars(), installPython(), installConfluentRegistry()]);
      return CONFLUENT_REGISTRY_VERSION;
    },
    async begin({ cluster: { directory, schemaRegistryUrls } }) {
      const registry = new RegistryClient({ url: schemaRegistryUrls[0]! });
      const [avro, protos] = [randomSpelling, randomProto].map((make) =>
        Array.from({ length: cases }, (_, at) => make(at)),
      );
      const set = await compileAll(protos!, join(directory, 'printings'));
      const step = (peer: string, type: SchemaType, texts: string[], print: () => Promise<string[]>): Step => ({
        scenario: `the printings of ${peer}`,
        apis: [],
        async run() {
          assert.deepEqual((await missedLookups(registry, peer, type, texts, await print())).slice(0, 3), []);
          return `${cases} random ${type} schemas in both directions`;
        },
      });
      const steps = [
        step('Apache Avro', 'AVRO', avro!, () => runAvroProgram('Printings.java', avro!)),
        step('Python', 'PROTOBUF', protos!, () => pythonPrintings(set)),
        step('JavaScript', 'PROTOBUF', protos!, () => javascriptPrintings(set)),
      ];
      return { steps, end: async () => {} };
    },
  };
}

/** Registers each text of a pair in a subject of its own, and looks the other one up there. */
export async function missedLookups(
  registry: RegistryClient,
  peer: string,
  schemaType: SchemaType,
  ours: readonly string[],
  theirs: readonly string[],
): Promise<string[]> {
  assert.equal(theirs.length, ours.length);
  const pairs = ours
    .entries()
    .flatMap(([seed, text]) => [
      [`${peer} ${seed} ours first`, text, theirs[seed]!] as const,
      [`${peer} ${seed} theirs first`, theirs[seed]!, text] as const,
    ]);
  const missed: string[] = [];
  const work = async () => {
    for (const [subject, registered, wanted] of pairs) {
      const path = `/subjects/${encodeURIComponent(subject)}`;
      await registry.request('POST', `${path}/versions`, { schemaType, schema: registered });
      await registry
        .request('POST', path, { schemaType, schema: wanted })
        .catch((error) => missed.push(`${subject}: ${error}\n${registered}\n${wanted}`));
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, work));
  return missed;
}

/** Returns the path of protoc's descriptor set. */
export async function compileAll(texts: readonly string[], folder: string): Promise<string> {
  mkdirSync(folder, { recursive: true });
  const names = texts.map((_, index) => `${index}.proto`);
  for (const [index, name] of names.entries()) writeFileSync(join(folder, name), texts[index]!);
  const set = join(folder, 'all.binpb');
  const options = [`--proto_path=${folder}`, `--descriptor_set_out=${set}`, '--include_imports'];
  await runProgram(await installPython(), ['-m', 'grpc_tools.protoc', ...options, ...names]);
  return set;
}

export async function pythonPrintings(set: string): Promise<string[]> {
  const output = await runProgram(await installPython(), [join(import.meta.dirname, 'confluent-printings.py'), set]);
  return String(output).trimEnd().split('\n');
}

export async function javascriptPrintings(set: string): Promise<string[]> {
  const load = async (name: string) =>
    createRequire(import.meta.url)(join(await installConfluentRegistry(), 'dist', name));
  const [{ ProtobufSerializer }, { SerdeType }] = [await load('serde/protobuf'), await load('serde/serde')];
  const { MockClient } = await load('mock-schemaregistry-client');
  const serializer = new ProtobufSerializer(new MockClient({ baseURLs: ['mock://'] }), SerdeType.VALUE, {});
  const { files } = createFileRegistry(fromBinary(FileDescriptorSetSchema, readFileSync(set)));
  const printings: string[] = [];
  for (const file of files)
    if (!file.name.startsWith('google/')) printings.push((await serializer.getSchemaInfo(file)).schema);
  return printings;
}
