export type ApplicationKind = 'topology' | 'scheduler' | 'source';

/** A change that may harm an application. `names` are topics or groups, depending on the action. */
export type PlannedChange = { readonly names: readonly string[] } & (
  | { readonly action: 'add-partitions'; readonly partitions: number }
  | {
      readonly action: 'configure-topics';
      readonly set?: Readonly<Record<string, string>> | undefined;
      readonly remove?: readonly string[] | undefined;
    }
  | { readonly action: 'delete-topics' | 'delete-offsets' | 'reset-offsets' }
);

/** What a change does to one application. */
export interface Consequence {
  readonly application: string;
  readonly kind: ApplicationKind;
  readonly message: string;
  /** The command rejects the change. Only `topics alter` can be forced. */
  readonly isRejected: boolean;
}

export interface Consequences {
  readonly consequences: readonly Consequence[];
}
