import { randomBytes } from 'node:crypto';
import { expect, test } from 'vitest';
import { Skipped } from '../../kit/skipped.ts';
import { type S3Server, s3Programs, startS3Server } from '../../kit/tiering/s3-servers.ts';
import { BUCKET, openStore, s3Settings } from '../../kit/tiering/s3-settings.ts';
import { expectContract } from '../../kit/tiering/store-contract.ts';
import { TieredCluster } from '../../kit/tiering/tiered-cluster.ts';
import { until } from '../../kit/until.ts';

const { signal } = new AbortController();
/** A page of a listing has 1,000 keys. */
const MORE_THAN_A_PAGE = 1010;

async function expectMistakesNamed({ endpoint }: S3Server): Promise<void> {
  const mistakes = [
    [s3Settings(endpoint, 'mistyped'), 'create the bucket'],
    [{ 'remote.log.storage.s3.access.key.id': 'other' }, 'check remote.log.storage.s3.access.key.id'],
    [{ 'remote.log.storage.s3.secret.access.key': 'other' }, 'remote.log.storage.s3.secret.access.key'],
  ] as const;
  for (const [mistake, remedy] of mistakes) {
    await using store = openStore({ ...s3Settings(endpoint), ...mistake });
    await expect(store.list('stores/', { isShallow: false, after: undefined }, signal)).rejects.toThrow(remedy);
  }
}

/** Uploads, lives through a frozen server, loses the cluster, restores the topic, and deletes it. */
async function expectLifeOfTopic(server: S3Server): Promise<void> {
  const settings = { ...s3Settings(server.endpoint), 'remote.log.storage.request.timeout.ms': '5000' };
  const values = Array.from({ length: 40 }, () => randomBytes(40_000).toString('base64'));
  {
    await using first = await TieredCluster.start(settings);
    await first.create();
    await first.write(values.slice(0, 30));
    await first.offloaded(30);
    server.signal('SIGSTOP');
    await first.write(values.slice(30));
    await until('the outage is reported', async () =>
      (await first.run('storage status')).stdout.includes('no response within 5000 ms'),
    );
    server.signal('SIGCONT');
    await first.offloaded(40);
    expect(await first.ok('storage check --full')).toContain('nothing is missing or corrupt');
  }
  await using second = await TieredCluster.start(settings);
  await second.ok('storage restore --all --take-over');
  await second.write(['new']);
  expect(await second.values()).toEqual([...values, 'new']);
  await second.ok('topics delete web');
  await until('the store is empty', async () => {
    const left = await second.client.admin.storage.list();
    if (left.length > 0) throw new Error(`it has ${JSON.stringify(left)}`);
    return true;
  });
}

for (const [name, program] of Object.entries(s3Programs))
  test(`${name} keeps the contract, and holds a topic from its creation to its restore and deletion`, async (context) => {
    await using server = await startS3Server(program).catch((error) => {
      if (!(error instanceof Skipped)) throw error;
      console.warn(`SKIPPED: tiered storage on ${name}: ${error.message}`);
      return context.skip();
    });
    await using store = openStore(s3Settings(server.endpoint, `${BUCKET}/contract`));
    await expectContract(store, MORE_THAN_A_PAGE);
    await expectMistakesNamed(server);
    await expectLifeOfTopic(server);
  });
