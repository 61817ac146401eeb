import { checkOptions } from '@moldau/core';
import { methods } from '@moldau/rpc';
import { type CallOptions, callOptions } from './admin-contract.ts';
import type { AdminParts } from './admin-parts.ts';
import type { BalancerChanges, BalancerDescription } from './balancer-contract.ts';
import { callOperation } from './call-operation.ts';

export async function describeBalancer(parts: AdminParts, options: CallOptions): Promise<BalancerDescription> {
  checkOptions(options, callOptions);
  const { error, message, ...description } = await callOperation(
    parts,
    methods.Operations.DescribeBalancer,
    {},
    options,
  );
  return description;
}

export async function alterBalancer(
  parts: AdminParts,
  changes: BalancerChanges,
  options: CallOptions,
): Promise<number> {
  checkOptions(changes, { unpin: true, drain: true, undrain: true });
  checkOptions(options, callOptions);
  const { unpin = [], drain = [], undrain = [] } = changes;
  return (await callOperation(parts, methods.Operations.AlterBalancer, { unpin, drain, undrain }, options)).unpinned;
}
