import { fileURLToPath } from 'node:url';
import { serverProgram } from '../../../packages/cli/src/cluster/server-program.ts';
import type { NodeProcess } from '../clusters/node-process.ts';

/** Starts nodes from the bundle, as users run them. The sources take longer to load, and need more of the heap. */
export async function startBundled(nodes: readonly NodeProcess[], nodeFlags: readonly string[] = []): Promise<void> {
  await Promise.all(nodes.map((node) => node.start({ program: fileURLToPath(serverProgram()), nodeFlags })));
  for (const node of nodes) await node.ready();
}
