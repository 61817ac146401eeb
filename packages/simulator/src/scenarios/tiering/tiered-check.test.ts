import { LogTiering } from '@moldau/storage';
import { expect, test, vi } from 'vitest';
import { runScenario, type TieredScenario, WEB } from '../../testing/tiered-scenario.ts';

/** Uploads a committed transaction, and one with a record at offset 2 and an abort marker at offset 3. */
async function uploadTransactions(s: TieredScenario, isSplit: boolean): Promise<void> {
  const producer = s.cluster.producer({ transactionalId: 'shop' });
  await producer.transaction((transaction) => transaction.send({ ...WEB, value: 'committed' }));
  const aborted = producer.transaction(async (transaction) => {
    await transaction.send({ ...WEB, value: 'aborted' });
    if (isSplit) {
      await s.set({ 'local.retention.bytes': '0' });
      await s.sleep(2000);
    }
    throw new Error('canceled');
  });
  await expect(aborted).rejects.toThrow('canceled');
  await s.until('the marker is written', () => s.leader.log.lastStableOffset === 4);
  await s.set({ 'local.retention.bytes': '0' });
  await s.offloaded();
  await s.swept();
  expect(s.keys('.log')).toHaveLength(isSplit ? 2 : 1);
}

const problems = async (s: TieredScenario) => (await s.admin.storage.check({ full: true }))[0]!.problems;

test.each([false, true])('a full check accepts an aborted transaction in the index, split %s', (isSplit) =>
  runScenario({}, async (s) => {
    await s.create({ 'local.retention.bytes': '-2' });
    await uploadTransactions(s, isSplit);
    expect(await problems(s)).toEqual([]);
  }),
);

test.each([false, true])('a full check reports aborted records that the index lacks, split %s', (isSplit) =>
  runScenario({ isUnchecked: true }, async (s) => {
    await s.create({ 'local.retention.bytes': '-2' });
    // Version 0.1 read the aborted transactions after a compaction had removed them.
    using _index = vi.spyOn(LogTiering.prototype, 'abortedWithin').mockResolvedValue([]);
    // The simulator would itself reject this upload.
    vi.spyOn(s.checks, 'historyOf').mockReturnValue(undefined);
    await uploadTransactions(s, isSplit);
    expect(await problems(s)).toMatchObject([
      { kind: 'corrupt', detail: expect.stringMatching(/from offset 2 .* before offset 4 with kafka-delete-records/) },
    ]);
    await s.client.deleteRecords(WEB, 4);
    await s.sleep(2000);
    await s.swept();
    expect(await problems(s)).toEqual([]);
  }),
);
