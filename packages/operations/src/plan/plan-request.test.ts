import { expect, test } from 'vitest';
import { planRequest } from './plan-request.ts';

test('a cordoned broker keeps its replicas in a plan, and gets no new ones', () => {
  const brokers = [1, 2, 3, 4].map((id) => ({ id, rack: '', state: 'active', isCordoned: id >= 3 }));
  const partitions = [1, 1, 1, 1, 3].map((id, partition) => {
    return { topic: 'web', partition, replicas: [id], isr: [id], adding: [], removing: [] };
  });
  const moves = planRequest({ brokers, partitions }, { kind: 'balance', brokers: undefined });
  expect(moves.map(({ removing, adding }) => `${removing}>${adding}`)).toEqual(['1>2', '1>2']);
});

test('a plan gives a broker without the object store only topics that are not tiered', () => {
  const brokers = [1, 2].map((id) => ({ id, rack: '', state: 'active' }));
  const partitions = ['tiered', 'tiered', 'tiered', 'local'].map((topic, partition) => {
    return { topic, partition, replicas: [1], isr: [1], adding: [], removing: [] };
  });
  const layout = { brokers, partitions, tiering: { topics: new Set(['tiered']), storeless: [2] } };
  expect(planRequest(layout, { kind: 'balance', brokers: undefined }).map(({ topic }) => topic)).toEqual(['local']);
  expect(() => planRequest(layout, { kind: 'drain', brokers: [1] })).toThrow(/tiered-0.*remote\.log\.storage\.url/);
});
