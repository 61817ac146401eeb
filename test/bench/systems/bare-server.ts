// `node bare-server.ts DIRECTORY PORT` is the floor of the benchmarks: it receives batches, writes and flushes them, and
// sends them to the consumers at the log end. It speaks just enough of Kafka's protocol for the everyday load, and uses
// only Node's own sockets and files. It validates nothing, has no index, and never reads its files.
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { Errors } from '@moldau/core';
import {
  type Api,
  apis,
  decodeRequest,
  type RequestOf,
  type ResponseInputOf,
  readRequestHeader,
  responseFrame,
} from '@moldau/kafka-protocol';
import { BareTopic } from './bare-topic.ts';

/** The newest version of each API that the server offers. Produce and Fetch have the plainest that franz-go needs. */
const VERSIONS = {
  apiVersions: 3,
  metadata: 12,
  createTopics: 7,
  deleteTopics: 5,
  listOffsets: 3,
  initProducerId: 1,
  produce: 7,
  fetch: 4,
} as const;

type Name = keyof typeof VERSIONS;
type Handler<N extends Name> = (
  request: RequestOf<N>,
  respond: (response: ResponseInputOf<N>) => void,
  connection: Socket,
) => void;

const SIZE_BYTES = 4;
const errorCode = Errors.NONE;
const throttleTimeMs = 0;
const HOST = '127.0.0.1';
const ID = 1;
const [directory, port] = [process.argv[2]!, Number(process.argv[3])];
const names = new Map((Object.keys(VERSIONS) as Name[]).map((name) => [apis[name].key, name]));
const topics = new Map<string, BareTopic>();
let producers = 0;

const handlers: { readonly [N in Name]: Handler<N> } = {
  apiVersions: (_, respond) =>
    respond({
      errorCode,
      apiKeys: [...names].map(([apiKey, name]) => ({ apiKey, minVersion: 0, maxVersion: VERSIONS[name] })),
    }),
  metadata(request, respond) {
    const described = (request.topics ?? []).map(({ name }) => ({
      errorCode,
      name,
      partitions: (topics.get(name!)?.partitions ?? []).map((_, partitionIndex) => ({
        errorCode,
        partitionIndex,
        leaderId: ID,
        replicaNodes: [ID],
        isrNodes: [ID],
      })),
    }));
    respond({ brokers: [{ nodeId: ID, host: HOST, port }], controllerId: ID, topics: described });
  },
  createTopics(request, respond) {
    for (const { name, numPartitions } of request.topics)
      topics.set(name, new BareTopic(join(directory, `${name}-all`), numPartitions));
    respond({ throttleTimeMs, topics: request.topics.map(({ name }) => ({ name, errorCode, errorMessage: null })) });
  },
  deleteTopics({ topicNames }, respond) {
    for (const name of topicNames) {
      topics.get(name)!.delete();
      topics.delete(name);
    }
    respond({ throttleTimeMs, responses: topicNames.map((name) => ({ name, errorCode })) });
  },
  listOffsets(request, respond) {
    const ends = request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        errorCode,
        offset: topics.get(name)!.partitions[partitionIndex]!.flushed,
      })),
    }));
    respond({ topics: ends });
  },
  initProducerId: (_, respond) => respond({ throttleTimeMs, errorCode, producerId: ++producers, producerEpoch: 0 }),
  produce({ topicData }, respond) {
    const { name, partitionData } = topicData[0]!;
    const topic = topics.get(name)!;
    const partitionResponses = partitionData.map(({ index, records }) => ({
      index,
      errorCode,
      baseOffset: topic.append(index, records as Buffer),
    }));
    topic.afterFlush(() => respond({ responses: [{ name, partitionResponses }] }));
  },
  fetch(request, respond, connection) {
    const { topic: name, partitions } = request.topics[0]!;
    const topic = topics.get(name)!;
    const send = () => {
      clearTimeout(timer);
      topic.waitingReaders.delete(send);
      if (connection.destroyed) return; // A read would make the topic keep its batches for this reader.
      const read = partitions.map(({ partition, fetchOffset, partitionMaxBytes }) => ({
        partitionIndex: partition,
        errorCode,
        abortedTransactions: null,
        highWatermark: topic.partitions[partition]!.flushed,
        records: topic.read(partition, connection, fetchOffset, partitionMaxBytes),
      }));
      respond({
        throttleTimeMs,
        responses: [{ topic: name, partitions: read.filter(({ records }) => records.length > 0) }],
      });
    };
    for (const { partition, fetchOffset } of partitions)
      topic.partitions[partition]!.readers.set(connection, fetchOffset);
    const waits = partitions.every(({ partition, fetchOffset }) => fetchOffset >= topic.partitions[partition]!.flushed);
    const timer = waits ? setTimeout(send, request.maxWaitMs) : undefined;
    if (waits) topic.waitingReaders.add(send);
    else send();
  },
};

/** franz-go has separate connections for Produce and Fetch, so the responses on each are ready in order. */
function handle(frame: Buffer, connection: Socket): void {
  const { apiKey, apiVersion, correlationId, bodyAt } = readRequestHeader(frame);
  const name = names.get(apiKey)!;
  const api = apis[name] as Api;
  const respond = (response: never) => {
    connection.cork();
    for (const part of responseFrame(api, apiVersion, correlationId, response)) connection.write(part);
    connection.uncork();
  };
  handlers[name](decodeRequest(api, apiVersion, frame, bodyAt) as never, respond as never, connection);
}

function serve(connection: Socket): void {
  let chunks: Buffer[] = [];
  let [buffered, needed] = [0, SIZE_BYTES];
  connection.on('data', (chunk: Buffer) => {
    chunks.push(chunk);
    buffered += chunk.length;
    if (buffered < needed) return;
    let bytes = chunks.length === 1 ? chunk : Buffer.concat(chunks);
    for (;;) {
      needed = SIZE_BYTES + (bytes.length < SIZE_BYTES ? 0 : bytes.readInt32BE(0));
      if (bytes.length < needed) break;
      handle(bytes.subarray(SIZE_BYTES, needed), connection);
      bytes = bytes.subarray(needed);
    }
    [chunks, buffered] = [bytes.length === 0 ? [] : [bytes], bytes.length];
  });
  connection.on('error', () => {}); // a client may close while its fetch waits
  connection.on('close', () => {
    for (const topic of topics.values()) for (const { readers } of topic.partitions) readers.delete(connection);
  });
}

createServer({ noDelay: true }, serve).listen(port, HOST, () => process.stdout.write('listening\n'));
