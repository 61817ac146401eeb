import { expect, test } from 'vitest';
import { parseArguments } from './configuration-sources.ts';

test.each(['a:9093,b:9093', 'a:9093 b:9093', 'CONTROLLER://a:9093, b:9093,'])('--join %s names two seeds', (text) =>
  expect(parseArguments(['--join', text]).sets).toEqual(['controller.quorum.bootstrap.servers=a:9093,b:9093']),
);

test.each(['', 'a', 'a:9093;b:9093', 'SSL://a:9093'])('--join %j is rejected', (text) =>
  expect(() => parseArguments(['--join', text])).toThrow('expected the peer address of a node'),
);
