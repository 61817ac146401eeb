import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { silentLogger } from '@moldau/core';
import { expect, test } from 'vitest';
import { freePorts } from './free-ports.ts';
import { nodeConfigurations, portsFor } from './node-configurations.ts';
import { TestNode } from './test-node.ts';

test.for([true, false])(
  'a voter without its metadata log does not start; with an emptied directory it copies everything (R13; changing voters: %s)',
  async (canChange) => {
    const directory = await mkdtemp(join(tmpdir(), 'moldau-'));
    const configurations = nodeConfigurations(3, await freePorts(portsFor(3)), directory, {
      'operations.version.enable': canChange,
    });
    const nodes = configurations.map((configuration) => new TestNode(configuration, silentLogger));
    const lost = nodes[2]!;
    const disk = join(directory, '3');
    try {
      await Promise.all(nodes.map((node) => node.start()));
      await Promise.all(nodes.map((node) => node.ready()));
      await lost.end('stop');

      const alone = new TestNode({ ...configurations[2]!, 'controller.quorum.voters': [] }, silentLogger);
      // Where voters can change, the metadata log says who they are, and the list is not needed.
      if (!canChange)
        await expect(alone.start()).rejects.toThrow('belongs to a metadata quorum of the voters 1, 2, 3, not of 3;');

      await rm(join(disk, '__cluster_metadata-0'), { recursive: true });
      const message = `${disk}/__cluster_metadata-0 cannot be used: its directory is missing`;
      await expect(lost.start()).rejects.toThrow(message);
      await expect(lost.start()).rejects.toThrow(message);

      await rm(disk, { recursive: true });
      await lost.start();
      await lost.ready();
      expect(await readdir(disk)).toContain('__cluster_metadata-0');
    } finally {
      await Promise.all(nodes.map((node) => node.end('kill')));
      await rm(directory, { recursive: true, force: true });
    }
  },
);
