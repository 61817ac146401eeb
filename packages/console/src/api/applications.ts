import {
  type ApplicationList,
  type DescribedApplication,
  describeApplication,
  listApplications,
} from '@moldau/operations';
import { withLookup } from './application-lookup.ts';
import { authorizeAnyGroup } from './groups.ts';
import type { RequestContext, Route } from './route.ts';

/** An application has the name of its group. Its reports are read as the user, so their texts need Read. */
export const applicationRoutes: readonly Route[] = [
  { method: 'GET', path: 'applications', needs: 'own', handle: list },
  { method: 'GET', path: 'applications/:group', needs: ['describe', 'group'], handle: describe },
];

async function list(context: RequestContext): Promise<ApplicationList> {
  authorizeAnyGroup(context.user);
  const { applications } = await withLookup(context, listApplications);
  return { applications: applications.filter(({ name }) => context.user.may('describe', 'group', name)) };
}

function describe(context: RequestContext): Promise<DescribedApplication> {
  return withLookup(context, (lookup) => describeApplication(lookup, context.params.group!));
}
