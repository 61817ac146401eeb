import { State } from './state.tsx';

/** Warns that a list is incomplete because nodes did not respond. The id -1 stands for a missing leader. */
export function Silent({ nodes, things }: { nodes: readonly number[] | undefined; things: string }) {
  if (!nodes?.length) return null;
  const named = nodes.map((id) => (id < 0 ? 'a coordinator that is down' : `node ${id}`));
  return (
    <p>
      <State is="warn">No response from {named.join(', ')}.</State> The {things} of these nodes are missing from this
      list.
    </p>
  );
}
