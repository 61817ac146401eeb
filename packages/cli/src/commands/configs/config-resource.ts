import type { ConfigResource } from '@moldau/client';
import { CommandFailure } from '../../command-failure.ts';

/** Parses `topic NAME`, `group NAME`, `broker ID`, or `broker` alone for the cluster-wide default. */
export function configResource({ type, name = '' }: { readonly type: string; readonly name?: string }): ConfigResource {
  if (type !== 'topic' && type !== 'group' && type !== 'broker')
    throw new CommandFailure('usage', `'${type}' has no settings; name a topic, a group or a broker`);
  if (type !== 'broker' && name === '') throw new CommandFailure('usage', `which ${type}? Give its name`);
  return { type, name };
}
