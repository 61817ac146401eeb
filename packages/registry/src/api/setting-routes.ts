// Configs and modes, globally and for a subject, and the assigned and next ids.
import { INT32_MAX } from '@moldau/core';
import { Operation } from '@moldau/security';
import { reject } from '../registry-error.ts';
import { GLOBAL, MODES, type SchemaEntry } from '../store/entries.ts';
import { isLive } from '../store/registry-state.ts';
import type { Planner } from '../store/schema-writer.ts';
import { readConfig, readFields, readInteger, readWord } from './read-input.ts';
import {
  checkNotStandby,
  checkWritable,
  flag,
  nameOf,
  page,
  type Route,
  type RouteContext,
  subjectNotFound,
} from './route.ts';

export interface AssignedId extends Pick<SchemaEntry, 'id' | 'guid' | 'identity'> {
  /** Whether the deletion is permanent. */
  readonly deleted: boolean;
}

export const settingRoutes: readonly Route[] = [
  { method: 'GET', path: 'config/:subject?', begin: getConfig },
  { method: 'PUT', path: 'config/:subject?', begin: setConfig },
  { method: 'DELETE', path: 'config/:subject?', begin: deleteConfig },
  { method: 'GET', path: 'mode/:subject?', begin: getMode },
  { method: 'PUT', path: 'mode/:subject?', begin: setMode },
  { method: 'DELETE', path: 'mode/:subject?', begin: deleteMode },
  { method: 'GET', path: 'moldau/ids', begin: listIds },
  { method: 'GET', path: 'moldau/next-id', begin: getNextId },
  { method: 'POST', path: 'moldau/next-id', begin: raiseNextId },
];

/** Authorizes a read, and returns whether it is for the effective value instead of the subject's own. */
function readsEffective({ permissions, subject, query }: RouteContext): boolean {
  if (subject !== GLOBAL) permissions.authorize(Operation.DESCRIBE, subject);
  return subject === GLOBAL || flag(query, 'defaultToGlobal');
}

function authorizeConfigChange({ permissions, subject }: RouteContext): void {
  if (subject === GLOBAL) permissions.authorizeAdministration();
  else permissions.authorize(Operation.ALTER_CONFIGS, subject);
}

function getConfig(context: RouteContext): Planner {
  const { log, subject } = context;
  const isEffective = readsEffective(context);
  return () => {
    const config = isEffective ? log.state.effectiveConfig(subject) : log.state.get('config', subject)?.config;
    return { response: config ?? reject('NO_SUBJECT_CONFIG', `${nameOf(subject)} has no config of its own`) };
  };
}

function setConfig(context: RouteContext): Planner {
  const { log, subject, body } = context;
  authorizeConfigChange(context);
  const given = readConfig(readFields(body));
  const { compatibilityLevel: compatibility, ...others } = given;
  return () => {
    checkWritable(context);
    const config = { ...log.state.get('config', subject)?.config, ...given };
    const what = `set the config of ${nameOf(subject)} to ${JSON.stringify(config)}`;
    return { entries: [{ kind: 'config', subject, config }], response: { compatibility, ...others }, what };
  };
}

function deleteConfig(context: RouteContext): Planner {
  const { log, subject } = context;
  authorizeConfigChange(context);
  return () => {
    if (subject !== GLOBAL && log.state.get('config', subject)?.config === undefined) subjectNotFound(subject);
    checkWritable(context);
    const what = `delete the config of ${nameOf(subject)}`;
    return { entries: [{ kind: 'config', subject }], response: log.state.effectiveConfig(subject), what };
  };
}

function getMode(context: RouteContext): Planner {
  const { log, subject } = context;
  const isEffective = readsEffective(context);
  return () => {
    const mode = isEffective ? log.state.effectiveMode(subject) : log.state.get('mode', subject)?.mode;
    if (isEffective && log.isStandby && mode !== 'READONLY_OVERRIDE') return { response: { mode: 'READONLY' } };
    return { response: { mode: mode ?? reject('NO_SUBJECT_MODE', `${nameOf(subject)} has no mode of its own`) } };
  };
}

function setMode(context: RouteContext): Planner {
  const { log, subject, permissions, body, query } = context;
  permissions.authorizeAdministration();
  const mode = readWord(readFields(body).mode, MODES, 'INVALID_MODE', 'the mode');
  const needsEmpty = mode === 'IMPORT' && !flag(query, 'force');
  return () => {
    const { state } = log;
    checkNotStandby(context);
    const subjects = Iterator.from(subject === GLOBAL ? state.subjects() : [subject]);
    if (
      needsEmpty &&
      state.effectiveMode(subject) !== mode &&
      subjects.some((each) => state.versions(each).some(isLive))
    )
      reject('NOT_PERMITTED', `${nameOf(subject)} has schemas; add force=true to import beside them`);
    const what = `set the mode of ${nameOf(subject)} to ${mode}`;
    return { entries: [{ kind: 'mode', subject, mode }], response: { mode }, what };
  };
}

function deleteMode(context: RouteContext): Planner {
  const { log, subject, permissions } = context;
  permissions.authorizeAdministration();
  return () => {
    const mode = log.state.get('mode', subject)?.mode ?? (subject === GLOBAL ? 'READWRITE' : subjectNotFound(subject));
    checkNotStandby(context);
    return { entries: [{ kind: 'mode', subject }], response: { mode }, what: `delete the mode of ${nameOf(subject)}` };
  };
}

function listIds({ log, permissions, query }: RouteContext): Planner {
  permissions.authorizeAdministration();
  return () => ({
    response: page(query, log.state.ids()).map(
      (each): AssignedId => ({
        id: each.id,
        guid: each.guid,
        identity: each.identity,
        deleted: log.state.isDeleted(each),
      }),
    ),
  });
}

function getNextId({ log }: RouteContext): Planner {
  return () => ({ response: { nextId: log.nextId } });
}

function raiseNextId(context: RouteContext): Planner {
  const { log, permissions, body } = context;
  permissions.authorizeAdministration();
  const { skip, above } = readFields(body);
  if ((skip === undefined) === (above === undefined)) reject('BAD_REQUEST', "give either 'skip' or 'above'");
  const count = readInteger(skip ?? 0, 0, 'BAD_REQUEST', 'skip');
  const used = readInteger(above ?? 0, 0, 'BAD_REQUEST', 'above');
  return () => {
    checkNotStandby(context);
    const nextId = Math.max(log.nextId + count, used + 1);
    if (nextId > INT32_MAX)
      reject('NOT_PERMITTED', `the next id would be ${nextId}, but the highest possible is ${INT32_MAX}`);
    const what = `raise the next schema id to ${nextId}`;
    return { entries: [{ kind: 'next-id', nextId, lineage: log.lineage }], response: { nextId }, what };
  };
}
