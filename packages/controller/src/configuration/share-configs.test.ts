import { Errors } from '@moldau/core';
import {
  ResourceType,
  SHARE_STATE_VERSION,
  SHARE_VERSION,
  shareGroupSettings,
  supportedFeatures,
} from '@moldau/metadata';
import { expect, test } from 'vitest';
import { ControllerHarness } from '../testing/controller-harness.ts';

class Cluster extends ControllerHarness {
  alter(name: string, value: string) {
    const configs = [{ name, configOperation: 0, value }];
    const resources = [{ resourceType: ResourceType.GROUP, resourceName: 'workers', configs }];
    return this.call('incrementalAlterConfigs', { resources, validateOnly: false }).responses[0]!;
  }

  setLevel(feature: string, maxVersionLevel: number): number {
    const update = { feature, maxVersionLevel, allowDowngrade: true, upgradeType: 2 };
    return this.call('updateFeatures', { timeoutMs: 1000, validateOnly: false, featureUpdates: [update] }).errorCode;
  }

  get levels(): (number | undefined)[] {
    return [SHARE_STATE_VERSION, SHARE_VERSION].map((name) => this.image.features.get(name));
  }
}

test('the first share config raises both features, once every broker supports them', () => {
  const cluster = new Cluster();
  const features = supportedFeatures(cluster.configuration);
  expect(cluster.levels).toEqual([undefined, 2]);
  cluster.setLevel(SHARE_VERSION, 0);
  cluster.start(1, { features: features.filter(({ name }) => name !== SHARE_STATE_VERSION) });
  expect(cluster.alter('share.auto.offset.reset', 'earliest')).toMatchObject({
    errorCode: Errors.UNSUPPORTED_VERSION,
    errorMessage: expect.stringContaining('an earlier version on node 1 cannot read share groups'),
  });
  cluster.kill(1);
  cluster.start(1, { features });
  cluster.alter('consumer.session.timeout.ms', '50000');
  expect(cluster.levels).toEqual([undefined, undefined]);
  expect([cluster.alter('share.auto.offset.reset', 'earliest').errorCode, cluster.levels]).toEqual([0, [1, 2]]);
});

test('after the first use, only the operator changes share.version', () => {
  const cluster = new Cluster();
  cluster.setLevel(SHARE_VERSION, 0);
  cluster.setLevel(SHARE_STATE_VERSION, 1);
  expect(cluster.levels).toEqual([1, 2]);
  cluster.setLevel(SHARE_VERSION, 0);
  cluster.setLevel(SHARE_STATE_VERSION, 1);
  cluster.alter('share.auto.offset.reset', 'earliest');
  expect([cluster.setLevel(SHARE_STATE_VERSION, 0), cluster.levels]).toEqual([95, [1, undefined]]);
});

test.each([
  ['share.record.lock.duration.ms', '1000', 'at least 15000 (group.share.min.record.lock.duration.ms)'],
  ['share.delivery.count.limit', '11', 'at most 10 (group.share.max.delivery.count.limit)'],
  ['share.partition.max.record.locks', '99', 'at least 100'],
  ['share.auto.offset.reset', 'by_duration:1h', 'such as by_duration:PT1H'],
  ['share.auto.offset.reset', 'by_duration:PT', 'such as by_duration:PT1H'],
  ['share.isolation.level', 'committed', 'read_committed'],
  ['errors.deadletterqueue.topic.name', 'failed', "must begin with 'dlq.'"],
  ['errors.deadletterqueue.topic.name', '__consumer_offsets', "must not begin with '__'"],
  ['errors.deadletterqueue.topic.name', 'dlq.a b', 'only letters'],
])('%s=%s is rejected with its cause', (name, value, cause) => {
  const cluster = new Cluster();
  expect(cluster.alter(name, value)).toMatchObject({
    errorCode: Errors.INVALID_CONFIG,
    errorMessage: expect.stringContaining(cause),
  });
  expect(cluster.levels[0]).toBeUndefined();
});

test.each([
  ['EARLIEST', 'earliest'],
  ['', 'latest'],
  ['by_duration:PT1H', 3_600_000],
  ['by_duration:p1dt2m0.5s', 86_520_500],
])("share.auto.offset.reset='%s' means %s", (value, meaning) => {
  const cluster = new Cluster();
  expect(cluster.alter('share.auto.offset.reset', value).errorCode).toBe(Errors.NONE);
  expect(shareGroupSettings(cluster.image, cluster.configuration, 'workers').offsetReset).toBe(meaning);
});
