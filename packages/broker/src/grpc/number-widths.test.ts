import { apis, decodeRequest, encodeRequest } from '@moldau/kafka-protocol';
import { type Codec, type Method, methods } from '@moldau/rpc';
import { expect, test, vi } from 'vitest';
import { RequestPipeline } from '../requests/request-pipeline.ts';
import { BrokerCluster } from '../testing/broker-cluster.ts';

// biome-ignore lint/suspicious/noExplicitAny: requests are built from the tables of their messages
type Content = any;
type Message = Codec<Content>;
type FieldPath = readonly string[];

/** Returns the field path of every integer in a message. */
function integersOf({ fields }: Message): FieldPath[] {
  return fields.flatMap(([, name, type]): FieldPath[] => {
    if (typeof type === 'object') return integersOf(type).map((fieldPath) => [name, ...fieldPath]);
    return type === 'int32' || type === 'int64' ? [[name]] : [];
  });
}

/** Builds the smallest message that has this number at this path. */
function withNumber(message: Message, [name, ...rest]: FieldPath, value: number): Content {
  const [, , type, shape] = message.fields.find((field) => field[1] === name)!;
  const content = rest.length === 0 ? value : withNumber(type as Message, rest, value);
  return message.create({ [name!]: shape === 'repeated' ? [content] : content });
}

function has(content: Content, value: number): boolean {
  return content === value || (typeof content === 'object' && Object.values(content ?? {}).some((c) => has(c, value)));
}

const broker = new BrokerCluster().broker();

const cases = Object.values({ ...methods.Admin, ...methods.Groups }).flatMap((method: Method<Content, Content>) =>
  integersOf(method.request).map(
    (fieldPath) => [method.path.replace(/.*\//, ''), fieldPath.join('.'), method, fieldPath] as const,
  ),
);

/** The newest version that has all fields which gRPC fills in. */
const widest: Readonly<Record<string, number>> = { offsetCommit: 4 };

test.each(cases)('%s: %s reaches Kafka’s request intact, or is rejected', (_name, _field, method, fieldPath) => {
  const request = vi.spyOn(RequestPipeline.prototype, 'handle');
  // Just outside 8 bits, just outside 16 bits, and a value that wraps to 1 in 16 bits.
  for (const value of [2 ** 7, 2 ** 15, 2 ** 16 + 1]) {
    request.mockClear();
    let response: Content;
    let rejected = '';
    try {
      response = broker.call(method, withNumber(method.request, fieldPath, value));
    } catch (error) {
      rejected = String(error);
    }
    const arrived = request.mock.calls.map(([{ name, request }]) => {
      const api = apis[name] as never as (typeof apis)['fetch'];
      const version = widest[name] ?? api.versions.max;
      return decodeRequest(api, version, encodeRequest(api, version, request as never));
    });
    if (rejected === '') expect(has(arrived, value) || has(response, value)).toBe(true);
    else expect(rejected).toContain(`${value} is outside the range`);
  }
});

test('a number that does not fit its Kafka field is rejected', () => {
  const topic = { name: 'wrap', partitions: 1, replicationFactor: 65_537, configs: new Map(), assignment: [] };
  const request = { topics: [topic], timeoutMs: 1000, validateOnly: false };
  expect(() => broker.call(methods.Admin.CreateTopics, request)).toThrow(
    /replicationFactor: 65537 is outside the range of -32768 to 32767/,
  );
});
