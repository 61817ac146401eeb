/** Ends a recovery. The message says why, and what to do. */
export class RecoveryFailure extends Error {
  override readonly name = 'RecoveryFailure';
  /** False if the command has changed no node. */
  readonly hasChanged: boolean;

  constructor(message: string, hasChanged = false) {
    super(message);
    this.hasChanged = hasChanged;
  }
}

/** Formats ids as `node 1` or `nodes 1, 2`. */
export function nodesText(ids: readonly number[]): string {
  return `${ids.length === 1 ? 'node' : 'nodes'} ${ids.toSorted((a, b) => a - b).join(', ')}`;
}
