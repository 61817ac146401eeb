/** The internal decoder of grpc-js, which splits the data of an HTTP/2 stream into messages. */
export interface StreamDecoder {
  write(data: Buffer): Buffer[];
  readState: number;
  readCompressFlag: Buffer;
  readPartialSize: Buffer;
  readMessageSize: number;
  readMessageRemaining: number;
  readPartialMessage: Buffer[];
}

/** The `readState` between two messages. */
const NO_DATA = 0;
/** The compression flag and the length. */
const PREFIX_BYTES = 5;

/**
 * Copies the pieces of a large message into its buffer as they arrive. grpc-js joins them at the end, so the message would
 * take twice the memory that was reserved for it, and only a full garbage collection would free the pieces.
 */
export class MessageAssembler {
  readonly #decoder: StreamDecoder;
  readonly #decode: StreamDecoder['write'];
  #message: Buffer | undefined;

  constructor(decoder: StreamDecoder) {
    this.#decoder = decoder;
    this.#decode = decoder.write.bind(decoder);
  }

  /** Allocates the whole buffer of the incomplete message, unless it has one. */
  allocate(): void {
    if (this.#message !== undefined) return;
    const { readCompressFlag, readPartialSize, readPartialMessage, readMessageSize } = this.#decoder;
    this.#message = Buffer.allocUnsafe(PREFIX_BYTES + readMessageSize);
    let position = 0;
    for (const piece of [readCompressFlag, readPartialSize, ...readPartialMessage.splice(0)])
      position += piece.copy(this.#message, position);
  }

  /** Frees the incomplete message. A client can keep its stream open after the call has ended. No `write` may follow. */
  close(): void {
    this.#message = undefined;
    this.#decoder.readPartialMessage.length = 0;
  }

  /** Returns the messages that `data` completes, each with its prefix. */
  write(data: Buffer): Buffer[] {
    const decoder = this.#decoder;
    const message = this.#message;
    if (message === undefined) {
      const messages = this.#decode(data);
      // grpc-js would keep the pieces until the next message begins.
      if (decoder.readMessageRemaining === 0) decoder.readPartialMessage.length = 0;
      return messages;
    }
    const copied = data.copy(message, message.length - decoder.readMessageRemaining);
    decoder.readMessageRemaining -= copied;
    if (decoder.readMessageRemaining > 0) return [];
    decoder.readState = NO_DATA;
    this.#message = undefined;
    return [message, ...this.write(data.subarray(copied))];
  }
}
