/** What `--entity-type` names, in the singular. `name` is null for the default, and undefined for all of that type. */
export interface ConfigEntity {
  readonly type: string;
  readonly name: string | null | undefined;
}

/** The `name=value` of `--add-config`, and the names of `--delete-config`. */
export interface ConfigChange {
  readonly added: readonly string[];
  readonly removed: readonly string[];
}
