import type { Elections } from '@moldau/operations/shapes';
import { callApi } from '../../api.ts';
import { counted } from '../../format.ts';
import { ChangeDialog } from '../../parts/change.tsx';
import { Opener } from '../../parts/opener.tsx';

export function Elect() {
  return (
    <Opener label="Elect preferred leaders">
      {(close) => (
        <ChangeDialog
          title="Elect preferred leaders"
          action="Elect"
          command={['elect-leaders']}
          run={elect}
          isMade="it is safe to run the election again"
          onClose={close}
        >
          <p>Each partition's first replica becomes its leader if it is in sync. Clients switch automatically.</p>
        </ChangeDialog>
      )}
    </Opener>
  );
}

async function elect(): Promise<string> {
  const { elected, results } = await callApi<Elections>('POST', 'elections', {});
  if (results.length === 0) return 'Every partition already has its preferred leader.';
  const failed = results.flatMap(({ error }) => error ?? []);
  const done = `${counted(elected, 'partition')} returned to the preferred leader.`;
  return failed.length === 0 ? done : `${done} ${failed.length} failed: ${failed[0]!.what}`;
}
