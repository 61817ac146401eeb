// Rewrites the files in `batches` with what real clients send to a node:
//   node scripts/bootstrap.js node --import ./scripts/bundle.ts test/integration/codecs/capture.ts
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { batchBytes, HEADER_BYTES } from '@moldau/records';
import { franzGo, goProgram } from '../../kit/clients/franz-go.ts';
import { java } from '../../kit/clients/java.ts';
import { kcat } from '../../kit/clients/kcat.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { install } from '../../kit/installation.ts';
import { runProgram } from '../../kit/run-program.ts';
import { CLIENTS, CODECS, capturedFile, type KeyedRecord, SENDS } from './captured-batches.ts';

interface Producer {
  produce(topic: string, codec: (typeof CODECS)[number], records: readonly KeyedRecord[]): Promise<unknown>;
  close(): Promise<void>;
}

const cluster = await ProcessCluster.up(['--nodes', '1', '--set', 'num.partitions=1']);
try {
  for (const client of CLIENTS) {
    const producer = await connect(client);
    try {
      for (const codec of CODECS) {
        const topic = `${client}.${codec}`;
        for (const records of SENDS) await producer.produce(topic, codec, records);
        writeFileSync(capturedFile(client, codec), storedBatches(topic));
      }
    } finally {
      await producer.close();
    }
  }
} finally {
  await cluster.close();
}

async function connect(client: (typeof CLIENTS)[number]): Promise<Producer> {
  if (client === 'sarama') return await buildSarama();
  const adapter = { java, librdkafka: kcat, 'franz-go': franzGo }[client];
  console.log(adapter.name, await adapter.install());
  const session = await adapter.connect(cluster.bootstrap);
  const fields = { partition: 0, headers: [], timestamp: undefined };
  return {
    produce: (topic, codec, records) =>
      session.produce(
        topic,
        codec,
        records.map((record) => ({ ...record, ...fields })),
      ),
    close: () => session.close(),
  };
}

async function buildSarama(): Promise<Producer> {
  const program = join(cluster.directory, 'sarama');
  await install(await goProgram(), ['build', '-C', join(import.meta.dirname, 'sarama'), '-o', program]);
  return {
    produce(topic, codec, records) {
      const encoded = records.map(({ key, value }) => ({
        key: key.toString('base64'),
        value: value.toString('base64'),
      }));
      return runProgram(program, [cluster.bootstrap, topic, codec], { input: Buffer.from(JSON.stringify(encoded)) });
    },
    close: async () => {},
  };
}

/** Reads the topic's only segment, without any preallocated space at its end. */
function storedBatches(topic: string): Buffer {
  const segment = readFileSync(join(cluster.nodes[0]!.dir, `${topic}-0`, `${'0'.repeat(20)}.log`));
  let end = 0;
  while (batchBytes(segment, end) >= HEADER_BYTES) end += batchBytes(segment, end);
  return segment.subarray(0, end);
}
