import type { LiveEvent } from '@moldau/operations';
import type { RequestContext } from '../api/route.ts';

export type ViewUpdate = Omit<LiveEvent, 'view'>;

/** A row of the table in `views.ts`: something that `GET live` can follow. */
export interface View {
  /** Requested as `name` or `name:argument`. */
  readonly name: string;
  /** The permission needed on the cluster. The stream ends when the user loses it. */
  readonly needs: 'describe' | 'own';
  /**
   * Calls `notify` with all rows and `first`, then with each change, until `context.signal` aborts. Throws an HttpError
   * if the view is unavailable.
   */
  follow(
    context: Omit<RequestContext, 'body' | 'params' | 'query'>,
    argument: string,
    notify: (news: ViewUpdate) => void,
  ): void;
}
