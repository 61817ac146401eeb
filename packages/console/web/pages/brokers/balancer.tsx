import type { BalanceReport } from '@moldau/operations/shapes';
import { Notes } from '../../parts/notes.tsx';
import { Loaded, sentence } from '../../parts/problem.tsx';
import { POLL_MS, useApi } from '../../use-query.ts';

const sentences = (items: readonly { sentence: string }[]) => items.map(({ sentence }) => sentence);

/** What the balancer moves, and what it waits for. */
export function Balancer() {
  const balance = useApi<BalanceReport>('balance', POLL_MS);
  return (
    <>
      <h2>Balancer</h2>
      <Loaded result={balance} what="the balancer">
        {({ summary, waits, moves, endedMoves }) => (
          <>
            <p>{sentence(summary)}</p>
            <Notes label="Waits" notes={sentences(waits)} />
            <Notes label="Moves" notes={sentences(moves)} />
            {endedMoves.length > 0 && <h3>Recent moves</h3>}
            <Notes label="Recent moves" notes={sentences(endedMoves)} />
          </>
        )}
      </Loaded>
    </>
  );
}
