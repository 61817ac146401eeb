import { HttpError } from '@moldau/operations';

/** A user would have to wait too long for `producer_byte_rate`. */
export class QuotaExceeded extends HttpError {
  /** The value of the Retry-After header. */
  readonly seconds: number;

  constructor(waitMs: number) {
    const seconds = Math.ceil(waitMs / 1000);
    const remedy = `retry in ${seconds} s, or raise the quota: see moldau quotas list`;
    super(429, 'THROTTLING_QUOTA_EXCEEDED', 'the quota producer_byte_rate is exceeded', 'nothing was sent', remedy);
    this.seconds = seconds;
  }
}
