import { type Instant, type PartStatus, runAfter, type TimePorts, type Timer } from '@moldau/core';

/** A disk counts as stalled once one of its calls has run for this long. */
export const STALL_MS = 10_000;
const ONLINE = 'the directory stays online for now, and works again when the disk does';
const STARTING = 'the node cannot start meanwhile; unmount the disk to start without it';
const WATCH_MS = 1000;

/** Notices that the disk of a log directory does not respond, and reports it. A full disk responds. */
export class DiskStall {
  /** When the call began that makes the disk count as stalled. */
  since: Instant | undefined;
  /** What becomes of the directory, for the operator. */
  outlook = ONLINE;
  readonly #status: PartStatus;
  #seenSince: Instant | undefined;

  constructor(status: PartStatus) {
    this.#status = status;
  }

  /** Call it about once a second, with the start of the directory's oldest running call. */
  observe(busySince: Instant | undefined, now: Instant): void {
    const isOld = busySince !== undefined && now - busySince > STALL_MS;
    // After a pause of the process, a call looks old until its result is delivered. So it must be seen twice.
    this.since = isOld && (this.since !== undefined || busySince === this.#seenSince) ? busySince : undefined;
    this.#seenSince = isOld ? busySince : undefined;
    if (this.since === undefined) this.#status.resumed();
    else this.#status.stopped(`a call has hung for ${Math.round((now - this.since) / 1000)} s; ${this.outlook}`);
  }

  /** Observes the disk until `work` ends, which is a step of the node's start. */
  async watchStart<Result>(
    ports: TimePorts,
    busySince: () => Instant | undefined,
    work: Promise<Result>,
  ): Promise<Result> {
    let timer: Timer;
    const watch = () => {
      this.observe(busySince(), ports.clock.now());
      timer = runAfter(ports, WATCH_MS, watch);
    };
    this.outlook = STARTING;
    watch();
    return await work.finally(() => {
      timer.cancel();
      this.outlook = ONLINE;
      this.observe(undefined, ports.clock.now());
    });
  }

  /** Ends the report, because the directory is offline. */
  clear(): void {
    this.since = undefined;
    this.#status.clear();
  }
}
