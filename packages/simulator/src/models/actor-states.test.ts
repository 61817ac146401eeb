import { expect, test } from 'vitest';
import { type Actor, ActorStates } from './actor-states.ts';
import { Interner } from './interner.ts';

interface Sum {
  readonly sum: number;
}

let made = 0;

/** Adds up its inputs and outputs the sum. Its view is the sum, or only the last digit of it. */
class Adder implements Actor<number, Sum, number> {
  readonly #shows: (sum: number) => number;
  #sum = 0;

  constructor(shows: (sum: number) => number) {
    this.#shows = shows;
    made++;
  }

  start(): Sum[] {
    return [];
  }
  handle(input: number): Sum[] {
    this.#sum += input;
    return [{ sum: this.#sum }];
  }
  view(): number {
    return this.#shows(this.#sum);
  }
}

test('equal states are one object, and no transition runs twice', () => {
  const first = new ActorStates((_: null) => new Adder((sum) => sum), new Interner<Sum>()).begin(null).after;
  const three = first.take(1).after.take(2);
  const before = made;
  expect(first.take(3).after).toBe(three.after);
  expect(first.take(3).outputs[0]).toBe(three.outputs[0]);
  expect(first.take(1).after.take(2)).toBe(three);
  expect(made - before).toBe(1); // the actor of the first state had moved on, so one had to be created
});

test('an incomplete view is detected', () => {
  const states = new ActorStates((_: null) => new Adder((sum) => sum % 10), new Interner<Sum>());
  const turn = () => {
    let state = states.begin(null).after;
    for (let i = 0; i < 200; i++) state = state.take(1 + (i % 9)).after;
  };
  expect(turn).toThrow('leaves something out: ');
});
