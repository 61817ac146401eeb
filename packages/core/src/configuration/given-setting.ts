/** A value as somebody wrote it, before it is understood. */
export interface GivenSetting {
  readonly text: string;
  /** Where to find it: the name in a file, the variable, or `--set name`. */
  readonly origin: string;
  /** What its file lost on the way, see Property. */
  readonly lostBackslash?: boolean;
  /** Set for a value from a file, see Property. */
  readonly lastLine?: number;
  readonly hasSpaceAfterBackslash?: boolean;
}
