import { apis } from '@moldau/kafka-protocol';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { KafkaConversation } from '../kit/protocol/kafka-conversation.ts';
import { knownDifferences } from './known-differences.ts';
import { scenarios } from './scenarios.ts';

const CASES_MIN = 20;

test('every API that a broker serves has its scenario', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const conversation = await KafkaConversation.open(Number(cluster.bootstrap.split(':')[1]));
  const { apiKeys } = await conversation.request('apiVersions', {
    clientSoftwareName: 'test',
    clientSoftwareVersion: '1',
  });
  conversation.close();
  const covered = scenarios.map(({ name }) => apis[name].key);
  expect(new Set(covered)).toEqual(new Set(apiKeys.map(({ apiKey }) => apiKey)));
});

test.each(scenarios.map((scenario) => [scenario.name, scenario] as const))(
  '%s has enough cases in every version',
  (name, { cases }) => {
    const { min, max } = apis[name].versions;
    for (let version = min; version <= max; version++) {
      const covered = cases.filter(({ from, to }) => version >= from && version <= to);
      expect(covered.length, `version ${version}`).toBeGreaterThanOrEqual(CASES_MIN);
    }
  },
);

test.each(Object.entries(knownDifferences))('each known difference of %s still has its case', (api, reasons) => {
  const covered = scenarios.find(({ name }) => name === api)!.cases.map(({ what }) => what);
  expect(covered).toEqual(expect.arrayContaining(Object.keys(reasons)));
});
