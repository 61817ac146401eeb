import { checkOptions, MoldauError } from '@moldau/core';
import { methods } from '@moldau/rpc';
import { type CallOptions, callOptions } from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import { callOperation } from './call-operation.ts';
import type {
  DecommissionOptions,
  DecommissionPlan,
  DescribeNodesOptions,
  MaintenanceOptions,
  MaintenanceResult,
  NodesDescription,
  RecommissionOptions,
  RestartSafety,
} from './node-contract.ts';

const { DescribeNodes, DecommissionNodes, RecommissionNodes, AlterMaintenance } = methods.Operations;

const SAFE: RestartSafety = { blockers: [], warnings: [] };

/** Implements the methods of `Admin` for nodes. */
export class NodeAdmin {
  readonly #parts: AdminParts;

  constructor(parts: AdminParts) {
    this.#parts = parts;
  }

  async describeNodes(options: DescribeNodesOptions): Promise<NodesDescription> {
    checkOptions(options, { ...callOptions, details: true });
    const request = { withDetails: options.details ?? false };
    const { clusterId, nodes, voterChangeWaitsFor } = await callOperation(this.#parts, DescribeNodes, request, options);
    return {
      clusterId,
      voterChangeWaitsFor,
      nodes: nodes.map((node) => ({
        decommission: undefined,
        maintenance: undefined,
        ...node,
        restart: node.restart ?? SAFE,
      })),
    };
  }

  async decommissionNodes(nodeIds: readonly number[], options: DecommissionOptions): Promise<DecommissionPlan> {
    const known = { validateOnly: true, allExcept: true, acceptDataLoss: true, lastCopies: true } as const;
    checkOptions(options, { ...callOptions, ...known });
    const { validateOnly = false, allExcept = false, acceptDataLoss = false, lastCopies } = options;
    const send = async (validateOnly: boolean, acceptDataLossOf: readonly number[], partitions = lastCopies) => {
      const shown = partitions && { partitions };
      const request = { nodeIds, allExcept, validateOnly, acceptDataLoss, acceptDataLossOf, shown };
      const { nodes, warnings, hasCheckedShown } = await callOperation(
        this.#parts,
        DecommissionNodes,
        request,
        options,
      );
      if (validateOnly && lastCopies !== undefined && !hasCheckedShown)
        throw ignoredByOlderNode(
          'the list of partitions that may lose records',
          'omit it to accept every loss on these nodes',
        );
      return { nodes, warnings };
    };
    if (validateOnly || !acceptDataLoss) return send(validateOnly, []);
    // The consent names the nodes and partitions of the preview, so that a retry cannot extend it to a later failure.
    const preview = await send(true, []);
    const down = preview.nodes.filter(({ isDown }) => isDown).map(({ id }) => id);
    const shown = preview.nodes.flatMap((node) => node.lastCopies);
    const { warnings } = await send(false, down, shown);
    // The response to a retry would lack what the first attempt has given up.
    return { nodes: preview.nodes, warnings: [...new Set([...preview.warnings, ...warnings])] };
  }

  async recommissionNodes(nodeIds: readonly number[], options: RecommissionOptions): Promise<number[]> {
    checkOptions(options, { ...callOptions, superseded: true });
    const request = { nodeIds, superseded: options.superseded ?? false };
    const { changed, hasAdmittedSuperseded } = await callOperation(this.#parts, RecommissionNodes, request, options);
    if (request.superseded && !hasAdmittedSuperseded)
      throw ignoredByOlderNode('the admission of superseded directories', 'connect to an upgraded node');
    return changed;
  }

  async requestMaintenance(nodeId: number, options: MaintenanceOptions): Promise<MaintenanceResult> {
    checkOptions(options, { ...callOptions, durationMs: true, forRestart: true });
    const request = {
      nodeId,
      end: false,
      durationMs: options.durationMs ?? 0,
      isForRestart: options.forRestart ?? false,
    };
    const { granted, restart = SAFE } = await callOperation(this.#parts, AlterMaintenance, request, options);
    return { granted, ...restart };
  }

  async endMaintenance(nodeId: number, options: CallOptions): Promise<void> {
    checkOptions(options, callOptions);
    const request = { nodeId, end: true, durationMs: 0, isForRestart: false };
    await callOperation(this.#parts, AlterMaintenance, request, options);
  }
}

function ignoredByOlderNode(what: string, remedy: string): MoldauError {
  const detail = `the controller or the broker that was called runs version 0.1 and ignores it; upgrade them, or ${remedy}`;
  return new MoldauError('UNSUPPORTED_VERSION', what, { detail });
}
