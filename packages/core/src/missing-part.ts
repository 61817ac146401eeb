/** The remedy when a native package is not installed for this platform. */
export const INSTALL_PARTS =
  'install Moldau again on this machine, with optional dependencies; binaries are available for Linux, macOS and Windows on x64 and arm64';

/** The error message for a missing native package. `INSTALL_PARTS` is its remedy. */
export function missingPart(name: string): string {
  return `the native binary of ${name} for this platform is missing`;
}
