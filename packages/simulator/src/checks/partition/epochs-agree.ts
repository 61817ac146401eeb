import type { PartitionCheck, Replica } from './partition-check.ts';

/**
 * P16: a replica never appends a record whose leader epoch is newer than its own; only a leader that skips the epoch
 * check would send one. A leader never counts an offset that a follower reported under a stale broker epoch.
 */
export class EpochsAgree implements PartitionCheck {
  readonly name = 'P16 epochs are checked';
  compared = 0;

  changed({ node, partition, log }: Replica): string | undefined {
    const epoch = log.marks.at(-1)?.epoch ?? -1;
    if (partition.role.kind === 'offline' || epoch <= partition.leaderEpoch) return undefined;
    return `partition ${partition.partition} of node ${node} is in epoch ${partition.leaderEpoch} but appended a record of epoch ${epoch}`;
  }

  leading({ node, partition: { role, partition }, running }: Replica): string | undefined {
    if (role.kind !== 'leader') return undefined;
    for (const { id, brokerEpoch } of role.replicas) {
      const registered = running.node.loader.image.brokers.get(id)?.epoch ?? -1;
      this.compared++;
      if (id !== node && brokerEpoch >= 0 && brokerEpoch < registered)
        return `node ${node} counts a position of node ${id} in partition ${partition} from broker epoch ${brokerEpoch}, but the registered epoch is ${registered}`;
    }
    return undefined;
  }
}
