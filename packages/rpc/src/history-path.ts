const SEPARATOR = '.in.';

/** The path under which a recovered cluster serves a peer method. Nodes of another history do not know it (R32). */
export function historyPath(path: string, quorumId: string): string {
  return `${path}${SEPARATOR}${quorumId}`;
}

/** Returns the path of the method in its proto file, for a path with or without a quorum id. */
export function methodPath(path: string): string {
  const at = path.indexOf(SEPARATOR);
  return at < 0 ? path : path.slice(0, at);
}
