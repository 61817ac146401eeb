import { type Logger, sleep } from '@moldau/core';
import { QuorumRecovery, RecoveryFailure, recoveryPeers } from '@moldau/server';
import { METADATA } from '../checks/cluster-monitor.ts';
import type { ClusterMember } from '../cluster/cluster-member.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import { isDecommissioned } from '../cluster/membership.ts';
import { peerAddress } from '../cluster/node-options.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';

const POLL_MS = 100;
const RETRY_MS = 1000;
/** The replication factor of all topics. */
const BROKERS_MIN = 3;
const OPERATORS = 2;

/**
 * Destroys a majority of the voters, and lets two operators run `moldau quorum recover` while the other faults go on.
 * It picks a moment at which the survivors hold every committed record, so that all checks keep their full strength: a
 * correct recovery then loses nothing.
 */
export function scheduleMajorityLoss(world: ClusterWorld, random: SeededRandom, fromMs: number, untilMs: number): void {
  const { scheduler } = world;
  const attempt = () => {
    const voters = random.shuffle([...(world.image.voters ?? [])]).map(({ id }) => world.members[id - 1]!);
    const victims = voters.slice(0, Math.floor(voters.length / 2) + 1);
    const survivors = world.currentMembers.filter((member) => !victims.includes(member));
    if (voters.length > 0 && canSurvive(world, survivors)) destroy(world, random, victims, survivors);
    else if (scheduler.now < untilMs) scheduler.after(POLL_MS, scheduler.world, 'majority loss', attempt);
  };
  scheduler.at(fromMs, scheduler.world, 'majority loss', attempt);
}

function canSurvive({ members, currentMembers, image, diskPolicy }: ClusterWorld, survivors: ClusterMember[]): boolean {
  const spares = members.filter(({ presence }) => presence === 'spare');
  if (survivors.length + spares.length < BROKERS_MIN || diskPolicy.unrepaired !== undefined) return false;
  if (members.some(({ presence }) => presence === 'lost')) return false;
  const isSettled = ({ id, running }: ClusterMember) =>
    running?.incarnation.alive &&
    image.brokers.has(id) &&
    String(running.node.quorum.voters().ids) === String(image.voters!.map((voter) => voter.id));
  if (!currentMembers.every(isSettled)) return false;
  const hasMetadata = ({ running }: ClusterMember) =>
    running!.node.loader.loadedOffset === image.endOffset &&
    running!.node.logs.get(METADATA.id, 0)!.flushedOffset >= image.endOffset;
  const partitions = [...image.topics.values()].flatMap((topic) => topic.partitions);
  return survivors.some(hasMetadata) && partitions.every(({ isr }) => survivors.some(({ id }) => isr.includes(id)));
}

function destroy(
  world: ClusterWorld,
  random: SeededRandom,
  victims: ClusterMember[],
  survivors: ClusterMember[],
): void {
  const { scheduler, image } = world;
  const lost = victims.map(({ id }) => id);
  scheduler.trace.note(scheduler.now, scheduler.world, `nodes ${lost} are lost`);
  world.observed('majority lost');
  // A decommissioned node takes no part in the recovery, so it stays in the old history.
  for (const member of [...victims, ...world.members.filter((each) => isDecommissioned(each, image))]) {
    member.presence = 'lost';
    member.machine.crash('power');
  }
  for (let index = 0; index < OPERATORS; index++) {
    const delayMs = random.between(0, 5000);
    world.addClient().start(async (ports) => {
      await sleep(ports, delayMs);
      while (!survivors.every(isRecovered)) {
        const options = {
          addresses: survivors.map(peerAddress),
          lost,
          peers: recoveryPeers(ports),
          random: ports.random,
        };
        await new QuorumRecovery(options).execute().catch((error) => logFailure(error, ports.logger));
        await sleep(ports, RETRY_MS);
      }
    });
  }
}

/** A survivor stays frozen until the command has passed the decision on to it. */
function isRecovered({ running }: ClusterMember): boolean {
  return running?.node.loader.image.recovery !== undefined;
}

function logFailure(error: unknown, logger: Logger): void {
  if (!(error instanceof RecoveryFailure)) throw error;
  logger.info(`quorum recover: ${error.message}`);
}
