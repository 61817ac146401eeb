import { tracingChannel } from 'node:diagnostics_channel';
import { type Cluster, json, topic } from '@moldau/client';
import { type Instrumentation, instrument, traceContextOf } from '@moldau/client/otel';
import { startCluster, type TestCluster } from '@moldau/testing';
import { context, propagation, SpanKind, SpanStatusCode, trace } from '@opentelemetry/api';
import { AsyncLocalStorageContextManager } from '@opentelemetry/context-async-hooks';
import { W3CTraceContextPropagator } from '@opentelemetry/core';
import { MeterProvider, MetricReader } from '@opentelemetry/sdk-metrics';
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';
import * as conventions from '@opentelemetry/semantic-conventions/incubating';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { until } from '../../kit/until.ts';

class ManualReader extends MetricReader {
  protected async onForceFlush(): Promise<void> {}
  protected async onShutdown(): Promise<void> {}
}

const exporter = new InMemorySpanExporter();
trace.setGlobalTracerProvider(new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }));
context.setGlobalContextManager(new AsyncLocalStorageContextManager());
propagation.setGlobalPropagator(new W3CTraceContextPropagator());
const tracer = trace.getTracer('test');

let cluster: TestCluster;
let client: Cluster;
let reader: ManualReader;
let instrumentation: Instrumentation;
beforeAll(async () => {
  const settings = { 'offsets.topic.num.partitions': 1, 'transaction.state.log.num.partitions': 1 };
  cluster = await startCluster({ brokers: 1, settings });
});
beforeEach(async () => {
  reader = new ManualReader();
  instrumentation = instrument({ meterProvider: new MeterProvider({ readers: [reader] }) });
  client = await cluster.client({ clientId: 'shop' });
});
afterEach(async () => {
  await client.close();
  exporter.reset();
});
afterAll(() => cluster.stop());

const create = (...names: string[]) => client.admin.createTopics(names.map((name) => ({ name })));
const named = (name: string) => exporter.getFinishedSpans().filter((span) => span.name === name);
const spans = (name: string, count = 1) =>
  until(`${count} spans '${name}' end`, () => named(name).length >= count && named(name));
const idOf = (span: { spanContext(): { spanId: string } } | undefined) => span!.spanContext().spanId;

/** Sends a record within a new trace, and returns the id of that trace. */
function request(to: string, value: string): Promise<string> {
  return tracer.startActiveSpan('request', async (span) => {
    await client.producer().send({ topic: to, value, headers: { own: '7' } });
    span.end();
    return span.spanContext().traceId;
  });
}

test('each request has one trace through both topics, although the records share a transaction', async () => {
  await create('orders', 'bills');
  const traces = [await request('orders', '1'), await request('orders', '2')];
  const from = 'beginning';
  void client.consumer({ group: 'billing', topics: [topic('orders', { value: json() })], from }).run({
    transactionalId: 'billing-1',
    handle: async ({ raw }, { tx }) => tx.send({ topic: 'bills', value: await raw.value }),
  });
  void client
    .consumer({ group: 'mail', topics: ['bills'], from })
    .run({ handle: () => tracer.startSpan('mail').end() });
  await spans('process bills', 2);
  for (const traceId of traces) {
    const all = exporter.getFinishedSpans().filter((span) => span.spanContext().traceId === traceId);
    const chain = ['request', 'send orders', 'process orders', 'send bills', 'process bills', 'mail'];
    const found = chain.map((name) => all.find((span) => span.name === name));
    expect(found.map((span) => span?.parentSpanContext?.spanId)).toEqual([undefined, ...found.slice(0, -1).map(idOf)]);
    expect(all).toHaveLength(chain.length);
  }
  const common = {
    [conventions.ATTR_MESSAGING_SYSTEM_NAME]: 'kafka',
    [conventions.ATTR_MESSAGING_SYSTEM]: 'kafka',
    [conventions.ATTR_MESSAGING_CLIENT_ID]: 'shop',
    [conventions.ATTR_MESSAGING_DESTINATION_NAME]: 'orders',
    [conventions.ATTR_MESSAGING_DESTINATION_PARTITION_ID]: '0',
    [conventions.ATTR_KAFKA_OFFSET]: 1,
  };
  const operation = (name: string) => ({
    [conventions.ATTR_MESSAGING_OPERATION_NAME]: name,
    [conventions.ATTR_MESSAGING_OPERATION_TYPE]: name,
  });
  const [sent, processed] = [named('send orders')[1]!, named('process orders')[1]!];
  expect([sent.kind, sent.attributes]).toEqual([SpanKind.PRODUCER, { ...common, ...operation('send') }]);
  expect([processed.kind, processed.links[0]!.context.spanId]).toEqual([SpanKind.CONSUMER, idOf(sent)]);
  expect(processed.attributes).toEqual({
    ...common,
    ...operation('process'),
    [conventions.ATTR_MESSAGING_CONSUMER_GROUP_NAME]: 'billing',
    'moldau.attempt': 1,
  });
  expect((await spans('transaction'))[0]!.attributes).toMatchObject({ 'moldau.transactional.id': 'billing-1' });
  await client.close();
  expect(named('commit bills')[0]!.attributes).toMatchObject({ [conventions.ATTR_MESSAGING_OPERATION_TYPE]: 'settle' });
});

test('a batch links to the traces of its records', async () => {
  await create('batched');
  const traces = [await request('batched', '1'), await request('batched', '2')];
  const consumer = client.consumer({ group: 'batches', topics: ['batched'], from: 'beginning' });
  void consumer.run({ transactionalId: 'batches-1', handleBatch() {} });
  const [span] = await spans('process batched');
  expect(span!.links.map((link) => link.context.traceId)).toEqual(traces);
  expect(span!.attributes[conventions.ATTR_MESSAGING_BATCH_MESSAGE_COUNT]).toBe(2);
});

test('failures mark their spans, and a dead letter keeps its trace', async () => {
  await create('failing', 'letters');
  const traceId = await request('failing', '1');
  const consumer = client.consumer({ topics: ['failing'], from: 'beginning' });
  void consumer.run({ retries: 1, deadLetterTopic: 'letters', handle: () => Promise.reject(new RangeError('no')) });
  expect((await spans('send letters'))[0]!.spanContext().traceId).toBe(traceId);
  const failed = { status: { code: SpanStatusCode.ERROR, message: 'no' }, attributes: { 'error.type': 'RangeError' } };
  expect(named('process failing').map(({ status, attributes }) => ({ status, attributes }))).toMatchObject([
    failed,
    failed,
  ]);
  const [letter] = await cluster.records('letters');
  expect(trace.getSpanContext(traceContextOf(letter!))!.spanId).toBe(idOf(named('send failing')[0]));
  expect(letter!.headers.filter(([name]) => name === 'traceparent')).toHaveLength(1);

  await expect(client.producer().send({ topic: topic('failing', { value: json() }), value: 5n })).rejects.toThrow();
  expect((await spans('send failing', 2))[1]!.attributes['error.type']).toBe('INVALID_RECORD');
  await expect(client.producer().send({ topic: 'failing', value: '', headers: [5] as never })).rejects.toThrow(
    'headers[0]',
  );
});

test('the metrics count records and durations, and give the lag of open consumers', async () => {
  await create('counted');
  await client.producer().sendMany(['1', '2', '3'].map((value) => ({ topic: 'counted', value })));
  const consumer = client.consumer({ group: 'counters', topics: ['counted'], from: 'beginning' });
  const ending = new AbortController();
  await consumer.run({ signal: ending.signal, handle: () => ending.abort() });
  const { resourceMetrics } = await reader.collect();
  const measured = (name: string) =>
    resourceMetrics.scopeMetrics[0]!.metrics.find(({ descriptor }) => descriptor.name === name)?.dataPoints[0]?.value;
  expect(measured(conventions.METRIC_MESSAGING_CLIENT_SENT_MESSAGES)).toBe(3);
  expect(measured(conventions.METRIC_MESSAGING_CLIENT_CONSUMED_MESSAGES)).toBe(1);
  expect(measured(conventions.METRIC_MESSAGING_CLIENT_OPERATION_DURATION)).toMatchObject({ count: 3 });
  expect(measured(conventions.METRIC_MESSAGING_PROCESS_DURATION)).toMatchObject({ count: 1 });
  expect(measured('moldau.consumer.lag')).toBe(2);
});

test('without the instrumentation no header is added, and the channels still serve other subscribers', async () => {
  instrumentation.disable();
  const channel = tracingChannel('moldau:send');
  expect(channel.hasSubscribers).toBe(false);
  await create('plain');
  await request('plain', '1');
  const events: string[] = [];
  const note = (name: string) => () => void events.push(name);
  const subscribers = {
    start: note('start'),
    end: note('end'),
    asyncStart: note('asyncStart'),
    asyncEnd: note('asyncEnd'),
    error: note('error'),
  };
  channel.subscribe(subscribers);
  await request('plain', '2');
  channel.unsubscribe(subscribers);
  expect(events).toEqual(['start', 'end', 'asyncStart', 'asyncEnd']);
  expect((await cluster.records('plain')).map(({ headers }) => headers.length)).toEqual([1, 1]);
});
