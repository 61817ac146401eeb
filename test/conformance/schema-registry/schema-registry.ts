import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster, ConsumerRecord } from '@moldau/client';
import { RegistryClient } from '@moldau/schemas/internal';
import { readTopic } from '../../../packages/testing/src/read-topic.ts';
import {
  CONFLUENT_REGISTRY_VERSION,
  installConfluent,
  installConfluentRegistry,
} from '../../kit/clients/install-confluent.ts';
import type { ConformanceTest, Step } from '../conformance-test.ts';
import { endToEndStep, installJest } from './end-to-end.ts';
import { buildGoClient, franzGoSteps } from './franz-go.ts';
import { javascriptClient } from './javascript-client.ts';
import { compileProtos, installPython, pythonClient } from './python-client.ts';
import { type Placement, type Sample, type SerdeClient, samples } from './samples.ts';
import { sdkClient } from './sdk-client.ts';

interface Parties {
  readonly cluster: Cluster;
  readonly registry: RegistryClient;
  readonly clients: readonly SerdeClient[];
}

/** Three clients read each other's records, each with the registry of another node. Two more test the registry's API. */
export const schemaRegistry: ConformanceTest = {
  name: 'schema-registry',
  async install() {
    await Promise.all([
      installConfluent(),
      installConfluentRegistry(),
      installJest(),
      installPython(),
      buildGoClient(),
    ]);
    return CONFLUENT_REGISTRY_VERSION;
  },
  async begin({ cluster: nodes }) {
    const { bootstrap, directory, schemaRegistryUrls: urls } = nodes;
    const protos = await compileProtos(directory);
    const cluster = await nodes.connect();
    const clients = [
      sdkClient(cluster, urls[0]!, protos),
      await javascriptClient(bootstrap, urls[1]!, protos),
      await pythonClient(bootstrap, urls[2]!, directory),
    ];
    const parties = { cluster, clients, registry: new RegistryClient({ url: urls[0]! }) };
    const exchanges = samples.flatMap((sample) =>
      clients.flatMap((writer) => (['prefix', 'header'] as const).map((id) => exchange(parties, sample, writer, id))),
    );
    return {
      steps: [
        ...exchanges,
        oneProtobufId(parties),
        ...(await franzGoSteps(urls)),
        endToEndStep(join(directory, 'end-to-end')),
      ],
      end: async () => void (await Promise.all(clients.map((client) => client.close()))),
    };
  },
};

function exchange(
  { cluster, registry, clients }: Parties,
  sample: Sample,
  writer: SerdeClient,
  placement: Placement,
): Step {
  const topic = `serdes-${sample.name}-${writer.name}-${placement}`;
  return {
    scenario: `${writer.name} writes ${sample.name} with a ${placement}`,
    apis: [],
    async run() {
      await cluster.admin.createTopic({ name: topic, partitions: 1 });
      await writer.write(sample, topic, placement);
      type Version = { id: number; guid: string; references?: { name: string }[] };
      const {
        id,
        guid,
        references = [],
      } = await registry.request<Version>('GET', `/subjects/${topic}-value/versions/1`);
      const imports = sample.type === 'PROTOBUF' ? ['shop/money.proto'] : Object.keys(sample.references);
      assert.deepEqual(
        references.map(({ name }) => name),
        imports,
      );
      for (const { value, headers } of (await readTopic(cluster, topic)) as ConsumerRecord[]) {
        const header = new Map(headers).get('__value_schema_id');
        if (placement === 'header') assert.equal(header?.toString('hex', 0, 17), `01${guid.replaceAll('-', '')}`);
        else assert.deepEqual([header, value![0], value!.readInt32BE(1)], [undefined, 0, id]);
      }
      // Python counts the entry type of a map in its message indexes, and JavaScript does not, with any registry.
      const countsMapEntry = writer.name === 'python' && sample.name === 'protobuf-after-map';
      const readers = clients.filter(({ name }) => !(countsMapEntry && name === 'javascript'));
      const read = readers.map(async (reader) => [reader.name, await reader.read(sample, topic).catch(String)]);
      assert.deepEqual(
        await Promise.all(read),
        readers.map(({ name }) => [name, sample.values]),
      );
      return `read by ${readers.map(({ name }) => name).join(', ')}`;
    },
  };
}

/** The clients send different encodings of one file, and a user may register its text. */
function oneProtobufId({ registry }: Parties): Step {
  return {
    scenario: 'all clients and the text of a .proto file get one id',
    apis: [],
    async run() {
      assert.deepEqual(await registry.request('GET', '/subjects/shop%2Fmoney.proto/versions'), [1]);
      const { id } = await registry.request<{ id: number }>('POST', '/subjects/order-text/versions', {
        schemaType: 'PROTOBUF',
        schema: readFileSync(join(import.meta.dirname, 'shop/order.proto'), 'utf8'),
        references: [{ name: 'shop/money.proto', subject: 'shop/money.proto', version: 1 }],
      });
      const versions = await registry.request<{ id: number }[]>('GET', '/schemas?subjectPrefix=serdes-protobuf');
      assert.deepEqual(new Set(versions.map((version) => version.id)), new Set([id]));
      return undefined;
    },
  };
}
