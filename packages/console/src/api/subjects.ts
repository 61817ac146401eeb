// The node calls an external registry with its own credentials, so these routes apply the ACLs, and never change it.
import {
  type DescribedSubject,
  HttpError,
  invalidRequest,
  type SubjectList,
  type SubjectRow,
} from '@moldau/operations';
import type { ConsoleNode } from '../console-node.ts';
import { slicerOf } from '../time-slicer.ts';
import { nullable, optional, readBody, readQuery, text, typed, whole } from './read-json.ts';
import type { RequestContext, Route } from './route.ts';
import { hasRegistry, schemaReaderOf } from './schemas.ts';

export const subjectRoutes: readonly Route[] = [
  { method: 'GET', path: 'subjects', needs: 'own', handle: list },
  { method: 'GET', path: 'subjects/:subject', needs: 'own', handle: describe },
  { method: 'PUT', path: 'subjects/:subject/config', needs: 'own', handle: setCompatibility },
  { method: 'DELETE', path: 'subjects/:subject', needs: 'own', handle: softDelete },
  { method: 'DELETE', path: 'subjects/:subject/versions/:version', needs: 'own', handle: softDelete },
];

/** The registry's error code for a change that has not been confirmed in time. */
const NOT_CONFIRMED = 50002;

async function list({ node, user, signal }: RequestContext): Promise<SubjectList> {
  const names = hasRegistry(node) ? await node.worker.run('subjects', {}, signal, schemaReaderOf({ node, user })) : [];
  const subjects: SubjectRow[] = [];
  await slicerOf(node).each(names, (name) => {
    const row = rowOf(node, name);
    if (user.may('describe', 'topic', row.topic)) subjects.push(row);
  });
  return { subjects, external: isExternal(node) };
}

async function describe({ node, user, params, query, signal }: RequestContext): Promise<DescribedSubject> {
  const row = rowOf(node, params.subject!);
  user.authorize('describe', 'topic', row.topic);
  const { version } = readQuery(query, { version: optional(whole(1)) });
  // A proxy in front of the registry could resolve such a name to a subject that the user may not describe.
  if (isExternal(node) && /(?:^|[/\\])\.{0,2}(?:[/\\]|$)/.test(row.subject))
    throw invalidRequest(
      `'${row.subject}' is ambiguous in a URL of the external schema registry`,
      'use moldau schemas',
    );
  const input = { subject: row.subject, version };
  const found = hasRegistry(node) && (await node.worker.run('subject', input, signal, schemaReaderOf({ node, user })));
  if (!found) throw unknownSubject(row.subject);
  const allowed = isExternal(node) ? [] : user.allowed('topic', row.topic);
  const listener = node.configuration['schema.registry.listener'] || null;
  return {
    ...found,
    ...row,
    listener,
    allowed: allowed.filter((each) => each === 'alterConfigs' || each === 'delete'),
  };
}

async function setCompatibility(context: RequestContext): Promise<unknown> {
  const subject = authorizeChange(context, 'alterConfigs');
  const { compatibility } = readBody(context.body, { compatibility: nullable(text) });
  await (compatibility === null
    ? change(context, 'DELETE', `/config/${subject}`)
    : change(context, 'PUT', `/config/${subject}`, { compatibility }));
  return { compatibility };
}

async function softDelete(context: RequestContext): Promise<unknown> {
  const subject = authorizeChange(context, 'delete');
  readQuery(context.query, {}); // rejects `permanent`
  const { version } = context.params;
  const rest = version === undefined ? '' : `/versions/${whole(1)(typed(version), 'the version')}`;
  return { versions: [await change(context, 'DELETE', `/subjects/${subject}${rest}`)].flat() };
}

/** Returns the subject in percent encoding. */
function authorizeChange({ node, user, params }: RequestContext, operation: 'alterConfigs' | 'delete'): string {
  const { subject, topic } = rowOf(node, params.subject!);
  user.authorize(operation, 'topic', topic);
  if (!hasRegistry(node)) throw unknownSubject(subject);
  if (!isExternal(node)) return encodeURIComponent(subject);
  const what = 'the console does not change an external schema registry';
  throw new HttpError(
    403,
    'READ_ONLY',
    what,
    'schema.registry.url is set',
    'use moldau schemas with your own credentials',
  );
}

/** The built-in registry authorizes and audits the change as the user's. */
async function change({ node, user }: RequestContext, method: string, url: string, json?: object): Promise<unknown> {
  const registry = await node.registry();
  const client = { identity: user.identity, remoteAddress: user.remoteAddress };
  const body = Buffer.from(JSON.stringify(json) ?? '');
  const response = await registry.handle({ method, url, client, body, signal: node.closing });
  const result = JSON.parse(Array.from(response.body).join(''));
  if (response.status === 200) return result;
  if (result.error_code === NOT_CONFIRMED) throw new HttpError(504, 'REQUEST_TIMED_OUT', result.message);
  if (response.status >= 500) throw new HttpError(503, 'REGISTRY_NOT_AVAILABLE', result.message, '', 'try again');
  throw new HttpError(response.status, 'REGISTRY_REJECTED', result.message);
}

/** As in the built-in registry, `T-key` and `T-value` have the ACLs of topic `T`, and any other subject its own. */
function rowOf({ image }: ConsoleNode, subject: string): SubjectRow {
  if (subject === '') throw invalidRequest('the subject is empty');
  const topic = subject.replace(/(?<=.)-(?:key|value)$/, '');
  return { subject, topic, hasTopic: image.topicNamed(topic) !== undefined };
}

function isExternal({ configuration }: ConsoleNode): boolean {
  return Boolean(configuration['schema.registry.url']?.reveal());
}

function unknownSubject(subject: string): HttpError {
  return new HttpError(404, 'UNKNOWN_SUBJECT', `no subject '${subject}'`, '', 'see moldau schemas list');
}
