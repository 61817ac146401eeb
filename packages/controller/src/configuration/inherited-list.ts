import { type Configuration, Errors, listOf, type NodeId, staticLists } from '@moldau/core';
import { type ApiError, apiError } from '../partitions/assignments.ts';

/**
 * Returns the value that the nodes' files give a list setting, or undefined if none does. `scope` is a node's id, or
 * empty for all nodes. The first APPEND or SUBTRACT starts from this value, because its result hides the files. It
 * fails if a running broker's file is unknown, or if the files differ, because it would then drop or spread entries.
 */
export function inheritedList(
  scope: string,
  name: string,
  controller: Configuration,
  brokers: ReadonlyMap<NodeId, ReadonlyMap<string, string> | undefined>,
): string | undefined | ApiError {
  const files = new Map(brokers).set(controller['node.id'] as NodeId, staticLists(controller));
  const ids = scope === '' ? [...files.keys()] : [Number(scope) as NodeId];
  const reject = (why: string, remedy: string) =>
    apiError(Errors.INVALID_REQUEST, `${name}: cannot append or subtract, because ${why}; ${remedy}`);
  const unknown = ids.find((id) => files.get(id) === undefined);
  if (unknown !== undefined)
    return reject(`node ${unknown} has not reported the value in its file`, 'try again, or set the whole list');
  const valueOn = (id: NodeId) => files.get(id)!.get(name);
  const holders = ids.filter((id) => valueOn(id) !== undefined).sort((one, other) => one - other);
  if (new Set(holders.map((id) => [...new Set(listOf(valueOn(id)!))].sort().join())).size > 1)
    return reject(
      `the files of nodes ${holders.join(', ')} do not agree on it`,
      `set the whole list first: moldau configs alter broker --set ${name}=LIST`,
    );
  return holders.map(valueOn)[0];
}
