/** docs/development/chaos.md defines each kind. */
export type AnomalyKind =
  | 'lost-write'
  | 'duplicate'
  | 'aborted-read'
  | 'unexpected-record'
  | 'torn-transaction'
  | 'inconsistent-offset'
  | 'skipped-offset'
  | 'reordered-offset'
  | 'reordered-write'
  | 'committed-offset-fell'
  | 'lost-input'
  | 'duplicate-output';

export type Anomaly = readonly [kind: AnomalyKind, evidence: string];
