/** The topic that an operator takes through the stages of a life. */
export const LIVING_TOPIC = 'tickets';
/** The topic that is restored from its objects in the store. */
export const RESTORED_TOPIC = 'tickets-restored';
/** The topics that the clients write and read. */
export const LIFE_TOPICS: readonly string[] = [LIVING_TOPIC, RESTORED_TOPIC];
/** The topic to which the transactional `run` copies both. */
export const COPIES_TOPIC = 'ticket-copies';

export function isLifeTopic(name: string): boolean {
  return LIFE_TOPICS.includes(name);
}
