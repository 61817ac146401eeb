import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';
import { Peer } from '../../kit/protocol/peer.ts';

const STAY_UP = ['kraft.version', 'operations.version'];

test('UpdateFeatures accepts every level that ApiVersions offers, and none beside them', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const peer = new Peer('moldau', cluster.bootstrap);
  const client = { clientSoftwareName: 'test', clientSoftwareVersion: '1' };
  const { supportedFeatures, finalizedFeatures } = await peer.request('apiVersions', client);
  expect(supportedFeatures.map(({ name }) => name)).toEqual(
    expect.arrayContaining(finalizedFeatures.map(({ name }) => name)),
  );
  const accepts = async (feature: string, maxVersionLevel: number) => {
    const featureUpdates = [{ feature, maxVersionLevel, upgradeType: 2 }];
    const { errorCode } = await peer.request('updateFeatures', { featureUpdates, validateOnly: true });
    return errorCode === 0;
  };
  for (const { name, minVersion, maxVersion } of supportedFeatures) {
    const levels = Array.from({ length: maxVersion + 3 }, (_, index) => index - 1);
    const accepted = [];
    for (const level of levels) if (await accepts(name, level)) accepted.push(level);
    // These features cannot be lowered once they are raised.
    const isRaised = finalizedFeatures.some((feature) => feature.name === name && STAY_UP.includes(name));
    const lowest = isRaised ? 1 : minVersion;
    expect([name, accepted]).toEqual([name, levels.filter((level) => level >= lowest && level <= maxVersion)]);
  }
  peer.close();
});

test('doctor warns of finalized features and dynamic settings that have no effect', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const doctor = () => moldau(['doctor'], '', cluster.bootstrap);
  expect((await doctor()).stdout).not.toContain('warning');
  const peer = new Peer('moldau', cluster.bootstrap);
  const featureUpdates = [
    { feature: 'share.version', maxVersionLevel: 2, upgradeType: 1 },
    { feature: 'streams.version', maxVersionLevel: 1, upgradeType: 1 },
  ];
  expect((await peer.request('updateFeatures', { featureUpdates, validateOnly: false })).errorCode).toBe(0);
  const configs = [{ name: 'sasl.kerberos.service.name', value: 'kafka' }];
  await peer.request('alterConfigs', {
    resources: [{ resourceType: 4, resourceName: '1', configs }],
    validateOnly: false,
  });
  peer.close();
  const { code, stdout } = await doctor();
  expect(stdout.split('\n').filter((line) => line.startsWith('warning'))).toEqual([
    'warning: streams.version=1 is finalized but has no effect: brokers do not serve the APIs of streams groups',
    'warning: sasl.kerberos.service.name is set on broker 1. Changes nothing: there is no Kerberos.',
  ]);
  expect(code).toBe(0);
});
