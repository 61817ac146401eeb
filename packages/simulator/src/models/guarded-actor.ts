/** An actor that runs production code. An exception does not end the search, but marks the state as broken. */
export abstract class GuardedActor<Event, Output> {
  /** What the current event has produced. */
  protected outputs: Output[] = [];
  protected broken: string | undefined;

  handle(event: Event): readonly Output[] {
    this.outputs = [];
    try {
      this.take(event);
    } catch (error) {
      this.broken = (error as Error).message;
    }
    return this.outputs;
  }

  protected abstract take(event: Event): void;
}
