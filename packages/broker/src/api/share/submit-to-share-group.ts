import type { GroupCalls } from '@moldau/coordinator';
import { type ErrorCode, Errors } from '@moldau/core';
import { SHARE_STATE_VERSION, sharesDisabledReason } from '@moldau/metadata';
import { type ShareError, shareError } from '@moldau/share';
import type { RequestContext } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { forwardToController } from '../forward-to-controller.ts';
import { submitToGroup } from '../groups/group-calls.ts';

type Name = 'shareGroupHeartbeat' | 'alterShareGroupOffsets' | 'deleteShareGroupOffsets';

const TIMEOUT_MS = 5000;
const UPGRADE = 1;

/** Returns the error for every share group request while the feature `share.version` disables them. */
export function sharesDisabled({ image }: Pick<ApiBroker, 'image'>): ShareError | undefined {
  const reason = sharesDisabledReason(image);
  return reason === undefined ? undefined : shareError(Errors.UNSUPPORTED_VERSION, reason);
}

/**
 * Submits a request that changes a share group. If it would create the cluster's first one, this raises
 * `share.state.version` first, which fails while a node of an older version is registered.
 */
export function submitToShareGroup<Call extends Name>(
  broker: ApiBroker,
  type: Call,
  request: GroupCalls[Call]['request'],
  context: RequestContext,
  reply: (response: GroupCalls[Call]['response']) => void,
  fail: (error: ShareError) => void,
): void {
  const disabled = sharesDisabled(broker);
  if (disabled !== undefined) return fail(disabled);
  submitToGroup(broker, type, request, context, (result, message) => {
    if (typeof result === 'number') return fail(shareError(result as ErrorCode, message));
    if (result.errorCode !== Errors.UNSUPPORTED_VERSION) return reply(result);
    const raised = (error: ShareError | undefined) =>
      error ? fail(error) : submitToShareGroup(broker, type, request, context, reply, fail);
    enableShareGroups(broker, context, context.guard(raised));
  });
}

/** Raises `share.state.version`, unless that is done. */
export function enableShareGroups(
  broker: ApiBroker,
  { requester }: Pick<RequestContext, 'requester'>,
  done: (error?: ShareError) => void,
): void {
  if (broker.image.features.has(SHARE_STATE_VERSION)) return done();
  const featureUpdates = [{ feature: SHARE_STATE_VERSION, maxVersionLevel: 1, upgradeType: UPGRADE }];
  forwardToController(
    broker,
    'updateFeatures',
    { timeoutMs: TIMEOUT_MS, featureUpdates },
    { requester, isClustersOwn: true },
    (_request, error) => ({ throttleTimeMs: 0, results: [], ...error }),
    ({ errorCode, errorMessage }) => {
      if (broker.image.features.has(SHARE_STATE_VERSION)) return done();
      if (errorCode !== Errors.INVALID_UPDATE_VERSION)
        return done(shareError(Errors.COORDINATOR_LOAD_IN_PROGRESS, 'the cluster is enabling share groups'));
      const cause = errorMessage?.endsWith('no such feature')
        ? `an earlier version on node ${broker.quorum.status().leader} cannot read share groups: upgrade first`
        : errorMessage;
      done(shareError(Errors.UNSUPPORTED_VERSION, `share groups are not available yet: ${cause}`));
    },
  );
}
