/** The changelogs have everything that the file had, so its owner clears it and restores. */
export class CorruptStateError extends Error {}
