import type { EventEmitter } from 'node:events';
import { type MoldauError, partitionName } from '@moldau/core';
import type { ClientPorts } from '../client-ports.ts';
import { emitToAll, fieldsOf } from '../consumer/consumer-reporter.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import type { JobFailure, QueueEvents } from './queue-contract.ts';

/** Reports what happens in a queue's worker to its listeners and to the client's logger. */
export class QueueReporter {
  readonly #emitter: EventEmitter;
  readonly #ports: ClientPorts;
  readonly #group: string;

  constructor(emitter: EventEmitter, ports: ClientPorts, group: string) {
    this.#emitter = emitter;
    this.#ports = ports;
    this.#group = group;
  }

  stalled(error: MoldauError, partitions: readonly TopicPartition[]): void {
    this.#log('warn', { partitions: partitions.map(partitionName), err: error }, 'the queue is stalled');
    this.#emit('stalled', { error, partitions });
  }

  recovered(durationMs: number): void {
    this.#log('info', { durationMs }, 'the queue has recovered');
    this.#emit('recovered', { durationMs });
  }

  retry(failure: JobFailure, delayMs: number): void {
    this.#log('warn', { ...fieldsOf(failure), delayMs }, 'a job failed, and will be retried');
    this.#emit('retry', { ...failure, delayMs });
  }

  deadLetter(failure: JobFailure, topic: string | undefined): void {
    if (topic === undefined) this.#log('error', fieldsOf(failure), 'a record was discarded');
    else this.#log('error', { ...fieldsOf(failure), deadLetterTopic: topic }, 'a record became a dead letter');
    this.#emit('deadLetter', { ...failure, topic });
  }

  lockLost(record: ConsumerRecord, error: MoldauError): void {
    const { topic, partition, offset } = record;
    this.#log('warn', { topic, partition, offset, err: error }, 'a job lost its lock');
    this.#emit('lockLost', { record, error });
  }

  unreadable(error: MoldauError): void {
    this.#log('error', { err: error }, 'a batch is unreadable, so its records were released');
  }

  handlerAbandoned({ topic, partition, offset }: ConsumerRecord): void {
    const message = 'a handler ignored its signal after the timeout, and is still running';
    this.#log('warn', { topic, partition, offset }, message);
  }

  #log(level: 'info' | 'warn' | 'error', fields: object, message: string): void {
    this.#ports.log?.[level]({ group: this.#group, ...fields }, message);
  }

  #emit<Name extends keyof QueueEvents>(name: Name, event: QueueEvents[Name][0]): void {
    emitToAll(this.#emitter, name, event, (cause) =>
      this.#ports.warn?.(`a listener of the queue's '${name}' event threw: ${cause}`),
    );
  }
}
