/** A value as the user wrote it, before it is parsed. */
export interface GivenSetting {
  readonly text: string;
  /** Where it was set: the name in a file, the environment variable, or `--set name`. */
  readonly origin: string;
  /** This and the following fields are set only for a value from a file. `Property` in properties.ts describes them. */
  readonly lostBackslash?: boolean;
  readonly lastLine?: number;
  readonly hasSpaceAfterBackslash?: boolean;
}
