import { Errors, type NodeId } from '@moldau/core';
import { type ClusterImage, changeGoals, changeToRecord, hasOperations, isDrained } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import { type Decision, respond } from '../decision.ts';
import type { OperatorHandlers } from '../runtime/operator-handler.ts';
import type { Balancer } from './balancer.ts';

/** The methods of `moldau.client.v1.Operations` for the balancer. */
export function balancerHandlers(balancer: Balancer, image: ClusterImage) {
  return {
    DescribeBalancer(_, now) {
      const status = balancer.status(now);
      const mode = hasOperations(image) ? status.mode : 'inactive';
      // The response is only encoded, so it can share the status's read-only arrays.
      return respond({ error: Errors.NONE, message: '', ...status, mode } as messages.client.DescribeBalancerResponse);
    },
    AlterBalancer: (request) => alterBalancer(request, image),
  } satisfies Partial<OperatorHandlers>;
}

/** It never raises the feature level: below level 1 nothing is pinned, and no balancer runs (O7). */
function alterBalancer(
  { unpin, drain, undrain }: messages.client.AlterBalancerRequest,
  image: ClusterImage,
): Decision<messages.client.AlterBalancerResponse> {
  const reject = (error: number, message: string) => respond({ error, message, unpinned: 0 });
  const missing = unpin.find((name) => image.topicNamed(name) === undefined);
  if (missing !== undefined)
    return reject(Errors.UNKNOWN_TOPIC_OR_PARTITION, `there is no topic '${missing}'; see moldau topics list`);
  const unknown = drain.find((id) => !image.brokers.has(id as NodeId));
  if (unknown !== undefined)
    return reject(Errors.BROKER_ID_NOT_REGISTERED, `broker ${unknown} is not registered; see moldau brokers list`);
  const both = drain.find((id) => undrain.includes(id));
  if (both !== undefined) return reject(Errors.INVALID_REQUEST, `broker ${both} is listed in both drain and undrain`);

  const pinned = [...new Set(unpin)].flatMap((name) =>
    image.topicNamed(name)!.partitions.filter(({ pinned }) => pinned),
  );
  const brokers = hasOperations(image) ? ([...new Set([...drain, ...undrain])] as NodeId[]) : [];
  const records = [
    ...pinned.map((partition) => changeToRecord(partition, { pinned: false })),
    ...brokers
      .filter((id) => isDrained(image, id) !== drain.includes(id))
      .map((id) => changeGoals(image, id, { drained: drain.includes(id) })),
  ];
  return respond({ error: Errors.NONE, message: '', unpinned: pinned.length }, { records, reports: [] });
}
