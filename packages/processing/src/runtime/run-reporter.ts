import type { Consumer, ConsumerEvents, MoldauError } from '@moldau/client';
import { ConsumerReporter } from '@moldau/client/internal';

/** Also remembers what is stalled, because the event `recovered` does not say which stall has ended. */
export class RunReporter<
  Events extends ConsumerEvents & Record<keyof Events, [object]> = ConsumerEvents,
> extends ConsumerReporter<Events> {
  /** The latest error of each part of the run that is stalled. */
  readonly stalls: Map<object, MoldauError> = new Map();
  readonly counts = { processed: 0, late: 0, deadLetters: 0 };

  /** Passes on the stalls of one of the run's consumers. */
  follow(consumer: Consumer): void {
    consumer.on('stalled', (event) => {
      this.stalls.set(consumer, event.error);
      this.forward('stalled', event);
    });
    consumer.on('recovered', (event) => {
      this.stalls.delete(consumer);
      this.forward('recovered', event);
    });
  }
}
