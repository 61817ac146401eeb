import { apis } from '@moldau/kafka-protocol';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { KafkaConversation } from '../kit/kafka-conversation.ts';
import { knownDifferences } from './known-differences.ts';
import { scenarios } from './scenarios.ts';

const QUESTIONS_MIN = 20;

test('every API that a broker serves has its scenario', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const conversation = await KafkaConversation.open(Number(cluster.bootstrap.split(':')[1]));
  const { apiKeys } = await conversation.request('apiVersions', {
    clientSoftwareName: 'test',
    clientSoftwareVersion: '1',
  });
  conversation.close();
  const asked = scenarios.map(({ name }) => apis[name].key);
  expect(new Set(asked)).toEqual(new Set(apiKeys.map(({ apiKey }) => apiKey)));
}, 60_000);

test.each(scenarios.map((scenario) => [scenario.name, scenario] as const))(
  '%s is asked enough',
  (name, { questions }) => {
    const { min, max } = apis[name].versions;
    for (let version = min; version <= max; version++) {
      const asked = questions.filter(({ from, to }) => version >= from && version <= to);
      expect(asked.length, `version ${version}`).toBeGreaterThanOrEqual(QUESTIONS_MIN);
    }
  },
);

test.each(Object.entries(knownDifferences))('what is known to differ in %s is still asked', (api, reasons) => {
  const asked = scenarios.find(({ name }) => name === api)!.questions.map(({ what }) => what);
  expect(asked).toEqual(expect.arrayContaining(Object.keys(reasons)));
});
