import { type TopicId, ZERO_UUID } from '@moldau/core';
import type { RequestInputOf } from '@moldau/kafka-protocol';
import { newest, type RequestBuilder, scenario, since } from '../scenario.ts';

type Request = RequestInputOf<'metadata'>;

const UNKNOWN_ID = 'AAAAAAAAAAAAAAAAAAAB_w' as TopicId;

function request(topics: Request['topics'], more: Partial<Request> = {}): Request {
  return { topics, allowAutoTopicCreation: false, ...more };
}

function named(...names: readonly string[]): RequestBuilder<'metadata'> {
  return () => request(names.map((name) => ({ name })));
}

export const metadata = scenario('metadata', {
  'the topic': ({ topic }) => request([{ name: topic }]),
  'all topics': since(1, () => request(null)),
  'an empty list': () => request([]),
  'the topic twice': ({ topic }) => request([{ name: topic }, { name: topic }]),
  'the topic and its authorized operations': since(8, ({ topic }) =>
    request([{ name: topic }], { includeTopicAuthorizedOperations: true }),
  ),
  "the cluster's authorized operations": since(8, () => request([], { includeClusterAuthorizedOperations: true })),
  'an unknown topic': since(4, named('unknown')),
  'an unknown topic after the topic': since(4, ({ topic }) => request([{ name: topic }, { name: 'unknown' }])),
  'an unknown topic before the topic': since(4, ({ topic }) => request([{ name: 'unknown' }, { name: topic }])),
  'an empty name': named(''),
  'a dot': named('.'),
  'two dots': named('..'),
  'a space': named('a b'),
  'a slash': named('a/b'),
  'a line break': named('a\nb'),
  'a letter beyond ASCII': named('böse'),
  'a colon': named('a:b'),
  'a tab': named('a\tb'),
  'a quotation mark': named('a"b'),
  'an ampersand': named('a&b'),
  'a comma': named('a,b'),
  'a star': named('*'),
  'a zero byte': named('a\0b'),
  'a backslash': named('a\\b'),
  'a percent sign': named('%41'),
  'a name of 250 letters': named('x'.repeat(250)),
  'a name of 249 letters with a bad one': named(`${'x'.repeat(248)}!`),
  'an auto-created topic': newest(({ version }) =>
    request([{ name: `fresh-${version}` }], { allowAutoTopicCreation: true }),
  ),
  'the topic by its id': since(12, ({ topicId }) => request([{ topicId, name: null }])),
  'an unknown id': since(12, () => request([{ topicId: UNKNOWN_ID, name: null }])),
  'neither id nor name': newest(() => request([{ topicId: ZERO_UUID, name: null }])),
  'id and name': since(12, ({ topicId, topic }) => request([{ topicId, name: topic }])),
  'an id where names are wanted': since(10, ({ topicId }) => request([{ topicId, name: null }]), 11),
});
