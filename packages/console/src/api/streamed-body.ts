/** A streamed response body. Each chunk is written once the client has read the previous one. */
export class StreamedBody {
  readonly headers: Readonly<Record<string, string>>;
  readonly chunks: AsyncIterable<string | Uint8Array>;

  /** An error that `chunks` throws before its first chunk becomes an error response. */
  constructor(headers: Readonly<Record<string, string>>, chunks: AsyncIterable<string | Uint8Array>) {
    this.headers = headers;
    this.chunks = chunks;
  }
}
