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
          isMade="an election can safely be asked for again"
          onClose={close}
        >
          <p>Each partition goes back to its first replica, if that is in sync. Clients follow by themselves.</p>
        </ChangeDialog>
      )}
    </Opener>
  );
}

async function elect(): Promise<string> {
  const { elected, results } = await callApi<Elections>('POST', 'elections', {});
  if (results.length === 0) return 'Every partition has its preferred leader already.';
  const failed = results.flatMap(({ error }) => error ?? []);
  const done = `${counted(elected, 'partition')} went back to the preferred leader.`;
  return failed.length === 0 ? done : `${done} ${failed.length} cannot yet: ${failed[0]!.what}`;
}
