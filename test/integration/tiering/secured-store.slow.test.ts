import { randomBytes } from 'node:crypto';
import { mkdtempDisposable, readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { makeAuthority } from '../../kit/certificates.ts';
import { Skipped } from '../../kit/skipped.ts';
import { MemoryS3 } from '../../kit/tiering/memory-s3.ts';
import { type S3Server, securedMinio, startS3Server } from '../../kit/tiering/s3-servers.ts';
import { BUCKET, openStore, type StoreSettings, s3Settings } from '../../kit/tiering/s3-settings.ts';
import { TieredCluster } from '../../kit/tiering/tiered-cluster.ts';
import { WebProxy } from '../../kit/tiering/web-proxy.ts';
import { until } from '../../kit/until.ts';

const { signal } = new AbortController();
const S3 = 'remote.log.storage.s3';
const KMS_KEY = 'tiered-records';
const values = Array.from({ length: 30 }, () => randomBytes(40_000).toString('base64'));

async function keysIn(server: S3Server, method: string, field: string): Promise<string[]> {
  const entries = (await server.call(method, { Prefix: 'cluster/topics/' }))[field] ?? [];
  return (entries as { Key: string }[]).map(({ Key }) => Key);
}

/** Uploads, reads, checks, restores after the loss of the cluster, and deletes. */
async function expectLifeOfTopic(server: S3Server, settings: StoreSettings): Promise<void> {
  {
    await using first = await TieredCluster.start(settings);
    expect(await first.ok('storage status')).not.toContain('versioned');
    await first.create();
    await first.write(values);
    await first.offloaded(values.length);
    expect(await first.values()).toEqual(values);
    expect(await first.ok('storage check --full')).toContain('nothing is missing or corrupt');
  }
  const parts = (await keysIn(server, 'listObjectsV2', 'Contents')).filter((key) => key.endsWith('.log'));
  expect(parts).not.toEqual([]);
  for (const Key of parts)
    expect(await server.call('headObject', { Key })).toMatchObject({
      ServerSideEncryption: 'aws:kms',
      SSEKMSKeyId: expect.stringContaining(KMS_KEY),
    });
  await using second = await TieredCluster.start(settings);
  expect(await second.ok('storage list')).toContain('web');
  await second.ok('storage restore --all --take-over');
  expect(await second.values()).toEqual(values);
  await second.ok('topics delete web');
  await until('the topic has no objects', async () => (await keysIn(server, 'listObjectsV2', 'Contents')).length === 0);
  expect(await keysIn(server, 'listObjectVersions', 'Versions')).toEqual(expect.arrayContaining(parts));
  await expect.poll(() => second.ok('storage status')).toMatch(/bucket is versioned.*NoncurrentVersionExpiration/);
  expect(JSON.parse(await second.ok('storage status --json')).brokers).toMatchObject([{ isVersioned: true }]);
}

/** The server accepts the manual's lifecycle rule, which expires no current version. */
async function expectLifecycleRule(server: S3Server): Promise<void> {
  const manual = await readFile(new URL('../../../docs/operations/tiered-storage.md', import.meta.url), 'utf8');
  const LifecycleConfiguration = JSON.parse(/### Versioned buckets.*?```json(.*?)```/s.exec(manual)![1]!);
  await server.call('putBucketLifecycleConfiguration', { LifecycleConfiguration });
  expect((await server.call('getBucketLifecycleConfiguration', {})).Rules).toEqual([
    expect.objectContaining({
      NoncurrentVersionExpiration: { NoncurrentDays: expect.any(Number) },
      Expiration: { ExpiredObjectDeleteMarker: true },
    }),
  ]);
}

async function expectMistakesNamed(server: S3Server, authority: string): Promise<void> {
  const { endpoint } = server;
  const trusting = { ...s3Settings(endpoint, `${BUCKET}/other`), [`${S3}.ssl.truststore.location`]: authority };
  const mistakes: [StoreSettings, string][] = [
    [{ [`${S3}.ssl.truststore.location`]: '' }, `name a file with its CA in ${S3}.ssl.truststore.location`],
    [{ [`${S3}.endpoint`]: endpoint.replace('https', 'http') }, `the scheme is probably wrong, so write ${endpoint}`],
    [
      { [`${S3}.endpoint`]: `${endpoint}/${BUCKET}` },
      `must not contain the bucket, so it should probably be ${endpoint}`,
    ],
    [{ [`${S3}.endpoint`]: `${endpoint}/${BUCKET}/other/` }, 'must not contain the bucket'],
    [{ [`${S3}.kms.key.id`]: 'mistyped' }, `has the KMS key of ${S3}.kms.key.id`],
  ];
  for (const [mistake, remedy] of mistakes) {
    await using store = openStore({ ...trusting, ...mistake });
    const used = store.list('stores/', {}, signal).then(() => store.put('a', Buffer.alloc(1), signal));
    await expect.soft(used).rejects.toThrow(remedy);
  }
  await using store = openStore({ ...trusting, [`${S3}.server.side.encryption`]: 'AES256' });
  await store.put('a', Buffer.alloc(1), signal);
  expect(await server.call('headObject', { Key: 'other/a' })).toMatchObject({ ServerSideEncryption: 'AES256' });
  expect([await store.deleteMany!(['a'], signal), store.isVersioned!()]).toEqual([[], true]);
}

test('MinIO with a private CA, a KMS key and a versioned bucket holds a topic through a proxy', async (context) => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'moldau-store-'));
  const authority = makeAuthority(directory.path);
  const program = securedMinio(authority.file, authority.issue({ name: 'minio' }), KMS_KEY);
  await using server = await startS3Server(program).catch((error) => {
    if (!(error instanceof Skipped)) throw error;
    console.warn(`SKIPPED: tiered storage on MinIO with TLS: ${error.message}`);
    return context.skip();
  });
  await server.call('putBucketVersioning', { VersioningConfiguration: { Status: 'Enabled' } });
  await using proxy = await WebProxy.start({ upstream: server.endpoint, credentials: 'broker:p@ss:w/rd%' });
  // Only the proxy leads from this address to MinIO. A request that bypasses it arrives here, and is counted.
  await using bypassed = await WebProxy.start({
    upstream: server.endpoint,
    certificate: authority.issue({ name: 'decoy' }),
  });
  bypassed.rejection = 403;
  await expectLifeOfTopic(server, {
    ...s3Settings(bypassed.url),
    [`${S3}.ssl.truststore.location`]: authority.file,
    [`${S3}.proxy.url`]: proxy.url,
    [`${S3}.proxy.username`]: 'broker',
    [`${S3}.proxy.password`]: 'p@ss:w/rd%',
    [`${S3}.kms.key.id`]: KMS_KEY,
  });
  expect([[...new Set(proxy.seen)], bypassed.seen]).toEqual([[`CONNECT ${new URL(bypassed.url).host}`], []]);
  await expectMistakesNamed(server, authority.file);
  await expectLifecycleRule(server);
});

test('records stay local while the server ignores ranges, and are readable if it ignores only whole ones', async () => {
  await using s3 = await MemoryS3.start();
  s3.ignoredRanges = 'all';
  await using tiered = await TieredCluster.start(s3Settings(s3.endpoint));
  await tiered.create();
  await tiered.write(['a', 'b']);
  await expect.poll(async () => (await tiered.run('storage status')).stdout).toContain('requests for a range');
  expect([...s3.objects.keys()]).toEqual([expect.stringContaining('/stores/')]);
  s3.ignoredRanges = 'whole';
  await tiered.offloaded(2);
  expect(await tiered.values()).toEqual(['a', 'b']);
});
