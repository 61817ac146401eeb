import type { LiveEvent } from '@moldau/operations';
import type { RequestContext } from '../api/route.ts';

export type ViewUpdate = Omit<LiveEvent, 'view'>;

/** A row of the table in `views.ts`: something that `GET live` can follow. */
export interface View {
  /** Requested as `name` or `name:argument`. */
  readonly name: string;
  /** With `describe`, the stream needs Describe on the cluster for as long as it lasts. With `own`, the view checks. */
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
