/** A request to a schema registry has failed. The message names the registry, the request and the cause. */
export class RegistryError extends Error {
  override readonly name = 'RegistryError';
  /** The HTTP status, if the registry has responded. */
  readonly status: number | undefined;
  /** The response's `error_code`, such as 40401. */
  readonly errorCode: number | undefined;
  /** The response's `message`, or else the cause alone. */
  readonly detail: string;
  /** Whether it is an outage. */
  readonly retriable: boolean;

  constructor(
    what: string,
    fields: Pick<RegistryError, 'detail' | 'retriable'> & Partial<Pick<RegistryError, 'status' | 'errorCode'>>,
  ) {
    super(`${what}: ${fields.detail}`);
    this.status = fields.status;
    this.errorCode = fields.errorCode;
    this.detail = fields.detail;
    this.retriable = fields.retriable;
  }
}
