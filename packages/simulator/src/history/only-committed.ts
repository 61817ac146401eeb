import type { HistoryCheck, Read } from './client-history.ts';

/** P17: no consumer receives a record at or above the high watermark. */
export class OnlyCommitted implements HistoryCheck {
  readonly name = 'P17 only committed records are read';
  compared = 0;

  read({ partition, offset, highWatermark, consumer }: Read): string | undefined {
    this.compared++;
    if (offset < highWatermark) return undefined;
    return `consumer ${consumer} read offset ${offset} of partition ${partition}, whose high watermark is ${highWatermark}`;
  }
}
