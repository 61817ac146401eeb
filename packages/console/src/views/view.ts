import type { LiveEvent } from '@moldau/operations';
import type { Asked } from '../api/route.ts';

export type ViewNews = Omit<LiveEvent, 'view'>;

/** A row of the table in `views.ts`: something that `GET live` can follow. */
export interface View {
  /** Asked for as `name`, or as `name:argument`. */
  readonly name: string;
  /** What the visitor needs on the cluster. Its stream ends when it loses that. */
  readonly needs: 'describe' | 'own';
  /**
   * Calls `tell` with all rows and `first`, then with each change, until `asked.signal` aborts. Throws an HttpError where the view
   * cannot be had.
   */
  follow(asked: Omit<Asked, 'body' | 'params' | 'query'>, argument: string, tell: (news: ViewNews) => void): void;
}
