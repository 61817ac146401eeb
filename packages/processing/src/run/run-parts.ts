import type { LibraryClient } from '@moldau/client/internal';
import type { Committer } from '../runtime/committer.ts';
import type { StateDirectory } from '../state/state-file.ts';
import type { Environment } from '../task/environment.ts';
import type { CheckedRunOptions } from './check-options.ts';
import type { Topics } from './topics.ts';

/** What a run has once its topics are checked. */
export interface RunParts {
  readonly client: LibraryClient;
  readonly options: CheckedRunOptions;
  readonly environment: Environment;
  readonly topics: Topics;
  readonly committer: Committer;
  readonly directory: StateDirectory;
  /** Ends the run. */
  readonly fail: (error: unknown) => void;
}
