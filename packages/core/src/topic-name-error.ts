const MAX_LENGTH = 249;
/** Reserved: a topic with this name would share the directory of the metadata log. */
const METADATA_LOG = '__cluster_metadata';

/** Returns why the name is invalid, or undefined if it is valid. */
export function topicNameError(name: string): string | undefined {
  if (name === '') return 'a topic name must not be empty';
  if (name === '.' || name === '..') return `a topic cannot be named '${name}'`;
  if (name.length > MAX_LENGTH) return `the topic name has ${name.length} characters; the limit is ${MAX_LENGTH}`;
  if (!/^[a-zA-Z0-9._-]+$/.test(name)) return `a topic name may contain only letters, digits, '.', '_' and '-'`;
  if (name === METADATA_LOG) return 'this topic name is reserved for the metadata log';
  return undefined;
}
