import {
  compileReader,
  compileStepwiseWriter,
  compileWriter,
  type Read,
  type Write,
  type WriteInSteps,
} from './compile.ts';
import type { MessageReader } from './message-reader.ts';
import type { MessageWriter } from './message-writer.ts';
import type { Fields, Message, MessageInput } from './schema.ts';

/** Reads and writes all versions of one message type. The code for a version is compiled on first use. */
export class MessageCodec<F extends Fields = Fields> {
  readonly fields: F;
  readonly #flexibleFrom: number;
  readonly #readers: Read[] = [];
  readonly #writers: Write[] = [];
  readonly #stepwiseWriters: WriteInSteps[] = [];

  constructor(fields: F, flexibleFrom: number | undefined) {
    this.fields = fields;
    this.#flexibleFrom = flexibleFrom ?? Number.POSITIVE_INFINITY;
  }

  read(reader: MessageReader, version: number): Message<F> {
    this.#readers[version] ??= compileReader(this.fields, version, version >= this.#flexibleFrom);
    return this.#readers[version](reader) as Message<F>;
  }

  write(writer: MessageWriter, version: number, value: MessageInput<F>): void {
    this.#writers[version] ??= compileWriter(this.fields, version, version >= this.#flexibleFrom);
    this.#writers[version](writer, value);
  }

  /** Yields periodically so that other work can run. `value` must not change meanwhile. */
  *writeInSteps(writer: MessageWriter, version: number, value: MessageInput<F>): Generator<undefined, void> {
    this.#stepwiseWriters[version] ??= compileStepwiseWriter(this.fields, version, version >= this.#flexibleFrom);
    yield* this.#stepwiseWriters[version](writer, value) ?? [];
  }
}
