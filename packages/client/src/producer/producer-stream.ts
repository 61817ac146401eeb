import { Writable } from 'node:stream';
import { checkOptions, invalidConfig } from '@moldau/core';
import { isPromise } from '../maybe-promise.ts';
import type { Delivery, RecordMetadata } from '../record.ts';

/** Options for {@link Producer.writable}. */
export interface WritableOptions<Sent> {
  /**
   * Called for each acknowledged record, with the object that was written to the stream. If it throws or rejects, the
   * stream is destroyed with that error. The stream finishes after its promises have resolved.
   */
  readonly onAcknowledged?: ((record: Sent, at: RecordMetadata) => unknown) | undefined;
}

/** What the stream needs of its producer. */
export interface StreamProducer<Sent> {
  enqueue(record: Sent, delivery: Delivery<Sent>): boolean;
  room(): Promise<void>;
  flush(): Promise<void>;
}

/** Returns a Writable that finishes when all its records are acknowledged, and is destroyed by the first that fails. */
export function producerStream<Sent>(producer: StreamProducer<Sent>, options: WritableOptions<Sent>): Writable {
  checkOptions(options, { onAcknowledged: true });
  const { onAcknowledged = () => {} } = options;
  if (typeof onAcknowledged !== 'function')
    throw invalidConfig('the `onAcknowledged` option of writable()', 'pass a function');
  const callbacks = new Set<Promise<unknown>>();
  const track = (callback: PromiseLike<unknown>) => {
    const ended: Promise<unknown> = Promise.resolve(callback).then(
      () => callbacks.delete(ended),
      (failure) => stream.destroy(failure),
    );
    callbacks.add(ended);
  };
  const delivery: Delivery<Sent> = (error, at, record) => {
    try {
      if (error !== undefined) throw error;
      const result = onAcknowledged(record, at!);
      if (isPromise(result)) track(result);
    } catch (failure) {
      stream.destroy(failure as Error);
    }
  };
  const stream = new Writable({
    objectMode: true,
    write(record: Sent, _encoding, done) {
      let hasRoom: boolean;
      try {
        hasRoom = producer.enqueue(record, delivery);
      } catch (error) {
        return done(error as Error);
      }
      if (hasRoom) done();
      else void producer.room().then(() => done());
    },
    final: (done) =>
      void producer
        .flush()
        .then(() => Promise.all(callbacks))
        .then(() => done()),
  });
  return stream;
}
