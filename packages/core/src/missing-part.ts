export interface LoadFailure {
  readonly what: string;
  readonly hint: string;
}

export const CODE_GENERATION: LoadFailure = {
  what: 'a library must generate code, which the option --disallow-code-generation-from-strings of Node forbids',
  hint: 'remove the option from the command line and from NODE_OPTIONS',
};

export function forbidsCodeGeneration(error: unknown): boolean {
  return error instanceof EvalError;
}

/** Explains why loading a native package has failed with `cause`. */
export function missingPart(name: string, cause: unknown): LoadFailure {
  if (forbidsCodeGeneration(cause)) return CODE_GENERATION;
  return {
    what: `the native binary of ${name} for this platform is missing`,
    hint: 'install Moldau again on this machine, with optional dependencies; binaries are available for Linux, macOS and Windows on x64 and arm64',
  };
}
