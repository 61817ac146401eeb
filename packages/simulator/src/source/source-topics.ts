/** The topics of the scripted source. Their copies have the same names. */
export const SOURCE_TOPICS = {
  plain: 'mirrored-plain',
  compacted: 'mirrored-compacted',
  /** It is never deleted, and the operator promotes it only at the end of the run. */
  lasting: 'mirrored-lasting',
  /** It is created while the mirror runs. */
  late: 'mirrored-late',
} as const;

export const SOURCE_TOPIC_PATTERN = 'mirrored-.*';
export const SOURCE_GROUPS = ['source readers', 'moving readers'] as const;

export function isSourceTopic(name: string): boolean {
  return name.startsWith('mirrored-');
}

/** The ids of the source's idempotent producers. The cluster does not allocate them, but its writers use them. */
export const SOURCE_IDEMPOTENT_IDS = [900_000, 900_001];

/** `moldau copy` copies this topic, which is never truncated, compacted or deleted, and the offsets of this group. */
export const COPIED_TOPIC = 'exported';
export const COPIED_GROUP = 'exported readers';
export const TARGET_PREFIX = 'copy.';
export const TARGET_TOPIC = TARGET_PREFIX + COPIED_TOPIC;
