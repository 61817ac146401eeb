import { expect, test } from 'vitest';
import { noEffectFindings } from './no-effect-findings.ts';

test('a cordon is reported until the cluster has operations.version', () => {
  const brokers = ['*', '', '/data'].map((value, id) => ({ id, settings: new Map([['cordoned.log.dirs', value]]) }));
  expect(noEffectFindings(brokers, {})).toEqual([
    expect.stringMatching(/^cordoned.log.dirs is set on broker 0, 2\. Changes nothing: .*operations.version/),
  ]);
  expect(noEffectFindings(brokers, { 'operations.version': 1 })).toEqual([]);
});
