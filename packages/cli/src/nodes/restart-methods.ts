import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { NodeDescription } from '@moldau/client';
import { splitAddress } from '@moldau/core';
import { shellWord } from '@moldau/operations/terminal';
import { markStopped } from '../cluster/cluster-file.ts';
import { namedNode } from '../cluster/named-node.ts';
import { restartNode } from '../cluster/restart-node.ts';
import { stopNodes } from '../cluster/stop-nodes.ts';
import { CommandFailure } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';

export interface RestartMethod {
  /** Throws a CommandFailure if the node cannot be restarted this way. It is called before any node is restarted. */
  check(node: NodeDescription): void;
  restart(node: NodeDescription): Promise<void>;
  /** Whether restarting `node` may stop `other` too. */
  alsoStops(node: NodeDescription, other: NodeDescription): boolean;
}

/** Restarts the processes of a cluster of `moldau up`. */
export function restartInDirectory(dir: string): RestartMethod {
  const find = ({ id }: NodeDescription) => namedNode({ dir, id: String(id) });
  return {
    check: (node) => void find(node),
    alsoStops: () => false,
    async restart(described) {
      const { directory, cluster, node } = find(described);
      markStopped(directory, node.id);
      if ((await stopNodes(directory, [node])).length > 0)
        printNotice(`warning: node ${node.id} did not stop in time and was killed`);
      for (const warning of await restartNode(directory, cluster, node)) printNotice(`warning: ${warning}`);
    },
  };
}

/** Runs a shell command, in which `{host}` and `{id}` stand for the node. Its output goes to stderr. */
export function restartByCommand(template: string): RestartMethod {
  if (!/\{(?:host|id)\}/.test(template))
    throw new CommandFailure(
      'usage',
      '--exec must contain {host} or {id}, or it would restart the same node each time',
    );
  return {
    check({ id, peerAddress }) {
      if (template.includes('{host}') && !/^[\w[]/.test(peerAddress))
        throw new CommandFailure('rejected', `the host of node ${id} is not known; use {id} in --exec instead`);
    },
    alsoStops: (node, other) =>
      !template.includes('{id}') && other.peerAddress !== '' && hostOf(other) === hostOf(node),
    async restart(node) {
      const command = template.replace(/\{(host|id)\}/g, (_, name) =>
        name === 'id' ? String(node.id) : shellWord(hostOf(node)),
      );
      const [code, signal] = await once(spawn(command, { shell: true, stdio: ['inherit', 2, 2] }), 'exit');
      if (code !== 0) throw new CommandFailure('failed', `${command} ended with ${signal ?? `exit code ${code}`}`);
    },
  };
}

function hostOf({ peerAddress }: NodeDescription): string {
  return splitAddress(peerAddress).host;
}
