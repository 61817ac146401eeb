import { NO_LEADER, type NodeId } from '@moldau/core';
import { ClusterImage, type PartitionRegistration } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { FakeMachine } from '../../storage/src/testing/fake-machine.ts';
import { severalDirectories } from '../../storage/src/testing/sample-directories.ts';
import { appendBatches, RIVER } from '../../storage/src/testing/sample-log.ts';
import { OfflineReplicas } from './offline-replicas.ts';

type State = Partial<Record<'leader' | 'partitionEpoch', number> & Record<'isr' | 'elr' | 'offline', number[]>>;

/**
 * Restarts broker 1 after `change` has happened to `/b`, which has its replica. The result applies a state of the
 * partition, and returns whether the replica stays offline with its checkpoint, or is given up.
 */
async function restartedAfter(change: (machine: FakeMachine) => void) {
  const machine = new FakeMachine();
  const open = async () => await machine.open({ directories: await severalDirectories(machine) });
  const first = await open();
  const disk = first.directories!.others[0]!;
  appendBatches(first.create({ ...RIVER, partition: 0, settings: machine.settings }, false, disk), machine, 3);
  await machine.run(first.close());
  change(machine);
  const logs = await open();
  const replicas = new OfflineReplicas(logs, new ClusterImage(), 1 as NodeId);
  const initial = { topicId: RIVER.topicId, partition: 0, partitionEpoch: 0, isr: [], elr: [], offline: [] };
  return async (state: State): Promise<'kept' | 'given up'> => {
    const stays = replicas.staysOffline({ ...initial, ...state } as unknown as PartitionRegistration);
    await machine.run();
    expect(logs.directories!.home.checkpoints.all()).toHaveLength(stays ? 1 : 0);
    return stays ? 'kept' : 'given up';
  };
}

test('an offline replica is given up only when it is released outside the ISR and ELR (O12)', async () => {
  const apply = await restartedAfter((machine) => machine.brokenDisks.add('/b'));
  const states: State[] = [
    { leader: 2, isr: [2] },
    { leader: NO_LEADER, elr: [1], offline: [1] },
    { leader: 2, isr: [2], offline: [1] },
    { leader: NO_LEADER },
    { leader: 2, isr: [2], elr: [1] },
    { leader: 2, isr: [1, 2] },
  ];
  for (const [partitionEpoch, state] of states.entries())
    expect(await apply({ ...state, partitionEpoch })).toBe('kept');
  expect(await apply({ leader: 2, isr: [2], partitionEpoch: states.length })).toBe('given up');
});

test('a replica of a replaced directory is given up only when its partition has a leader', async () => {
  const apply = await restartedAfter((machine) => {
    for (const name of machine.names('/b')) machine.replace(`/b/${name}`, undefined);
  });
  expect(await apply({ leader: NO_LEADER })).toBe('kept');
  expect(await apply({ leader: 2 })).toBe('given up');
});
