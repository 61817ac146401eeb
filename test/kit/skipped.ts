/** Thrown by a scenario that cannot run on this machine. The message names what is missing. */
export class Skipped extends Error {}
