import { MoldauError } from '@moldau/core';

/** A method for queues was given the id of a consumer group. As in Kafka, its `error` is GROUP_ID_NOT_FOUND. */
export class WrongGroupTypeError extends MoldauError {
  /** @internal */
  constructor(group: string) {
    const hint = 'a queue needs a group id of its own';
    super('GROUP_ID_NOT_FOUND', `group ${group} is a consumer group`, { hint, isLocal: true });
  }
}
