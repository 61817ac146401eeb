import { isLoopback, splitAddress } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';
import type { ClusterNode, Voters } from './cluster-file.ts';

const WILDCARD = /^(?:0\.0\.0\.0|::|)$/;

/** Parses `--voters`, which is a number or a list of `id@host:port`. Throws a CommandFailure otherwise. */
export function parseVoters(text: string): Voters {
  if (/^\d+$/.test(text)) return Number(text);
  const voters = text.split(',').map((voter) => voter.trim());
  if (!voters.every((voter) => /^\d+@.+:\d+$/.test(voter)))
    throw new CommandFailure(
      'usage',
      `--voters ${text}: give a number, or the voters of all machines as 1@one:9093,101@two:9093,201@three:9093`,
    );
  if (new Set(voters.map(idOfVoter)).size < voters.length)
    throw new CommandFailure('usage', `--voters ${text} lists a node id twice; each voter needs a unique id`);
  return voters;
}

export function idOfVoter(voter: string): number {
  return Number.parseInt(voter, 10);
}

/**
 * Throws a CommandFailure if other machines could not reach these nodes, or if a node's id and address disagree with
 * the voter list. Two voters with one id could each give a different leader a majority.
 */
export function checkVoterAddresses(
  nodes: readonly Pick<ClusterNode, 'id' | 'peer'>[],
  voters: readonly string[],
): void {
  const { host } = splitAddress(nodes[0]!.peer);
  const addressOf = (voter: string) => voter.slice(voter.indexOf('@') + 1);
  const isElsewhere = voters.some((voter) => !isLoopback(splitAddress(addressOf(voter)).host));
  if (WILDCARD.test(host) || (isElsewhere && isLoopback(host)))
    throw new CommandFailure(
      'rejected',
      `other machines cannot reach this one at ${host}; give its name or its address with --host`,
    );
  for (const voter of voters) {
    const node = nodes.find(({ id, peer }) => (id === idOfVoter(voter)) !== (peer === addressOf(voter)));
    if (node !== undefined)
      throw new CommandFailure(
        'rejected',
        `--voters lists ${voter}, but this machine has ${node.id}@${node.peer}; give each machine unique ids with --first-id, and make --host and --port match the list`,
      );
  }
}
