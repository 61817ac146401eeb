/** The compatibility levels of a schema registry, as the command and the console offer them. */
export const COMPATIBILITY_LEVELS: readonly string[] = [
  'BACKWARD',
  'BACKWARD_TRANSITIVE',
  'FORWARD',
  'FORWARD_TRANSITIVE',
  'FULL',
  'FULL_TRANSITIVE',
  'NONE',
];
