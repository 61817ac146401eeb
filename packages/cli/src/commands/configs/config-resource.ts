import type { ConfigResource } from '@moldau/client';
import { CommandFailure } from '../../command-failure.ts';

/** Parses `topic NAME`, `group NAME`, `broker ID`, or `broker` alone for the cluster-wide default. */
export function configResource({ type, name = '' }: { readonly type: string; readonly name?: string }): ConfigResource {
  if (type !== 'topic' && type !== 'group' && type !== 'broker')
    throw new CommandFailure('usage', `unknown resource type '${type}'; expected topic, group or broker`);
  if (type !== 'broker' && name === '') throw new CommandFailure('usage', `the ${type} name is missing`);
  return { type, name };
}
