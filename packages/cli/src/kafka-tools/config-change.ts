/**
 * An entity of `kafka-configs.sh`. `type` is singular. `name` is null for the default entity, and undefined for all.
 */
export interface ConfigEntity {
  readonly type: string;
  readonly name: string | null | undefined;
}

/** The `name=value` of `--add-config`, and the names of `--delete-config`. */
export interface ConfigChange {
  readonly added: readonly string[];
  readonly removed: readonly string[];
}
