import type { MoldauError } from '@moldau/core';
import { fieldsOf, Reporter } from '../consumer/consumer-reporter.ts';
import type { ConsumerRecord } from '../record.ts';
import type { JobCompletion, JobFailure, QueueEvents } from './queue-contract.ts';

/** Reports what happens in a queue's worker to its listeners and to the client's logger. */
export class QueueReporter extends Reporter<QueueEvents> {
  protected readonly subject = 'queue';

  completed(completion: JobCompletion): void {
    this.emit('completed', completion);
  }

  retry(failure: JobFailure, delayMs: number): void {
    this.log('warn', { ...fieldsOf(failure), delayMs }, 'a job failed, and will be retried');
    this.emit('retry', { ...failure, delayMs });
  }

  deadLetter(failure: JobFailure, topic: string | undefined): void {
    if (topic === undefined) this.log('error', fieldsOf(failure), 'a record was discarded');
    else this.log('error', { ...fieldsOf(failure), deadLetterTopic: topic }, 'a record became a dead letter');
    this.emit('deadLetter', { ...failure, topic });
  }

  lockLost(record: ConsumerRecord, error: MoldauError): void {
    const { topic, partition, offset } = record;
    this.log('warn', { topic, partition, offset, err: error }, 'a job lost its lock');
    this.emit('lockLost', { record, error });
  }

  unreadable(error: MoldauError): void {
    this.log('error', { err: error }, 'a batch is unreadable, so its records were released');
  }
}
