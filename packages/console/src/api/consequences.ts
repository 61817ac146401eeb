import { type Consequences, consequencesOf, type PlannedChange } from '@moldau/operations';
import { slicerOf } from '../time-slicer.ts';
import { withLookup } from './application-lookup.ts';
import { dictionary, list, oneOf, optional, readBody, text, whole } from './read-json.ts';
import type { RequestContext, Route } from './route.ts';

/** Previews what a change would do to topologies, schedulers and sources. */
export const consequencesRoute: Route = {
  method: 'POST',
  path: 'consequences',
  needs: 'own',
  changesNothing: true,
  handle: consequences,
};

async function consequences(context: RequestContext): Promise<Consequences> {
  const { node, user } = context;
  const change = readChange(context.body);
  const kind = change.action.endsWith('-offsets') ? 'group' : 'topic';
  await slicerOf(node).each(change.names, (name) => user.authorize('describe', kind, name));
  return { consequences: await withLookup(context, (lookup) => consequencesOf(lookup, change)) };
}

function readChange(body: Buffer): PlannedChange {
  const { action, partitions, ...rest } = readBody(body, {
    action: oneOf('add-partitions', 'configure-topics', 'delete-topics', 'delete-offsets', 'reset-offsets'),
    names: list(text),
    partitions: optional(whole(1)),
    set: optional(dictionary(text)),
    remove: optional(list(text)),
  });
  if (action === 'add-partitions') return { ...rest, action, partitions: whole(1)(partitions, 'partitions') };
  return { ...rest, action };
}
