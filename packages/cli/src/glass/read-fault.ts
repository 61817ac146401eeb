import { type Fault, PAUSE_MS } from '@moldau/console';
import { HttpError } from '@moldau/operations';

const PAUSE_MAX_MS = 600_000;

/** The fields that each fault accepts besides `fault`. */
const FIELDS: Readonly<Record<Fault['fault'], readonly string[]>> = {
  kill: ['node'],
  pause: ['node', 'forMs'],
  resume: ['node'],
  start: ['node'],
  cut: ['node', 'ways'],
  heal: [],
  write: ['on'],
  check: [],
};

/** Parses the body of `POST faults` and applies the defaults. Throws an HTTP error if it is invalid. */
export function readFault(body: string): Fault {
  const given = parse(body);
  const { node, forMs = PAUSE_MS, ways = 'both', on = true } = given;
  if (typeof given.fault !== 'string' || !Object.hasOwn(FIELDS, given.fault))
    throw invalidFault('the fault is missing or unknown', `set fault to one of ${Object.keys(FIELDS).join(', ')}`);
  const fault = given.fault as Fault['fault'];
  const stray = Object.keys(given).find((name) => name !== 'fault' && !FIELDS[fault].includes(name));
  if (stray !== undefined)
    throw invalidFault(`${fault} takes ${FIELDS[fault].join(' and ') || 'nothing'}`, `leave out ${stray.slice(0, 40)}`);
  if (fault === 'heal' || fault === 'check') return { fault };
  if (fault === 'write') {
    if (typeof on !== 'boolean') throw invalidFault('the field "on" is not a boolean', 'set it to true or false');
    return { fault, on };
  }
  if (typeof node !== 'number' || !Number.isInteger(node))
    throw invalidFault(`${fault} needs the id of a node`, `send { "fault": "${fault}", "node": 1 }`);
  if (fault === 'cut') {
    if (ways !== 'both' && ways !== 'out' && ways !== 'in')
      throw invalidFault('the field "ways" is invalid', 'set it to "both", "out" or "in"');
    return { fault, node, ways };
  }
  if (fault !== 'pause') return { fault, node };
  if (typeof forMs !== 'number' || forMs < 1 || forMs > PAUSE_MAX_MS)
    throw invalidFault('forMs is not a valid duration', `give 1 to ${PAUSE_MAX_MS}`);
  return { fault, node, forMs };
}

function parse(body: string): Readonly<Record<string, unknown>> {
  try {
    const value = JSON.parse(body);
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value;
  } catch {
    // Invalid JSON gets the same error as a value that is not an object.
  }
  throw invalidFault('the body is not a JSON object', 'send one like { "fault": "kill", "node": 1 }');
}

function invalidFault(why: string, remedy: string): HttpError {
  return new HttpError(400, 'INVALID_REQUEST', 'the fault request is invalid', why, remedy);
}
