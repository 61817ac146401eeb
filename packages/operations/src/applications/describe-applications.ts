import { HttpError } from '../http-error.ts';
import type { ApplicationList, ApplicationRow, DescribedApplication } from '../shapes/index.ts';
import { type Application, type ApplicationLookup, findApplications } from './find-applications.ts';

/** Lists the applications that the caller may describe. */
export async function listApplications(lookup: ApplicationLookup): Promise<ApplicationList> {
  const applications = (await findApplications(lookup)).map(rowOf);
  return { applications: applications.sort((a, b) => (a.name < b.name ? -1 : 1)) };
}

/** Throws an HttpError with the status 404 if the caller sees no application of this name. */
export async function describeApplication(lookup: ApplicationLookup, name: string): Promise<DescribedApplication> {
  const [application] = await findApplications(lookup, [name]);
  if (application === undefined)
    throw new HttpError(404, 'GROUP_ID_NOT_FOUND', `the application ${name}`, 'it does not exist');
  const empty = { tasks: [], errors: [], steps: [], topics: [], counts: null, jobs: null, requests: [] };
  return { ...rowOf(application), hasReports: false, ...empty };
}

function rowOf({ name, kind }: Application): ApplicationRow {
  return { name, kind, state: 'unknown', cause: 'it has no reports', members: null, lag: null, reportedAt: null };
}
