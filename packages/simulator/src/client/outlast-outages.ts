/**
 * Options for a consumer whose every error fails the run. The faults can leave a partition without a leader for longer
 * than the default timeout, after which the SDK rightly reports it. The run's own deadlines detect a stalled consumer.
 */
export const OUTLAST_OUTAGES = { defaultApiTimeoutMs: 600_000 } as const;
