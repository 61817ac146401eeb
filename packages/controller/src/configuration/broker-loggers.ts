import { Errors } from '@moldau/core';
import { ResourceType } from '@moldau/metadata';
import { type ApiError, apiError } from '../partitions/assignments.ts';

/** Changes by setting name. Null removes the override. */
type Changes = ReadonlyMap<string, string | null>;

interface LoggerChange {
  readonly name: string;
  readonly configOperation: number;
  readonly value: string | null;
}

const SET = 0;
const DELETE = 1;

/** The resource type under which the changes to a resource are stored. A broker's logger is one of its settings. */
export function storedType(resourceType: number): ResourceType {
  return (resourceType === ResourceType.BROKER_LOGGER ? ResourceType.BROKER : resourceType) as ResourceType;
}

/** Translates changes to Kafka's `broker-loggers` (KIP-412). The only logger is `root`, and it stands for `log.level`. */
export function loggerChanges(broker: string, loggers: readonly LoggerChange[]): Changes | ApiError {
  const reject = (message: string) => apiError(Errors.INVALID_REQUEST, message);
  if (broker === '') return reject('a logger belongs to one broker; name it, or set log.level for all brokers');
  const changes = new Map<string, string | null>();
  for (const { name, configOperation, value } of loggers) {
    if (name !== 'root') return reject(`there is no logger '${name}'; the only logger is root`);
    if (configOperation === DELETE) changes.set('log.level', null);
    else if (configOperation === SET && value !== null) changes.set('log.level', value.toLowerCase());
    else return reject('the level of a logger can only be set to a value or deleted');
  }
  return changes;
}
