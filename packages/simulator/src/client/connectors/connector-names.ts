import { json, text, topic } from '@moldau/client';

export const SOURCE_NAME = 'capture';
export const SINK_NAME = 'archive';
export const POSITIONS_TOPIC = `${SOURCE_NAME}.tasks`;
export const LETTERS_TOPIC = `${SINK_NAME}.failed`;
/** Each partition of the source has its own partition here. The key of a change is its position. */
export const CHANGES = topic('captured-changes', { key: text, value: json<string>() });
export const PARTITIONS: readonly number[] = [0, 1];

/** The sink rejects an invalid value, and the topic's codec a malformed one. */
export const VALUES = { valid: '"valid"', invalid: '"invalid"', malformed: '{' } as const;
