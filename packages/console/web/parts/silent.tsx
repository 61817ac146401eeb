import { State } from './state.tsx';

/** Says that a list is not whole. */
export function Silent({ nodes, things }: { nodes: readonly number[] | undefined; things: string }) {
  if (!nodes?.length) return null;
  return (
    <p>
      <State is="warn">No answer from node {nodes.join(', ')}.</State> The {things} there are missing here.
    </p>
  );
}
