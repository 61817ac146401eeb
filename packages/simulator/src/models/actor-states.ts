import { getOrCreate, invariant } from '@moldau/core';
import type { Interner } from './interner.ts';

/**
 * A production state machine, wrapped with a fake disk, timers and streams. The same start and inputs always lead to
 * the same state.
 */
export interface Actor<Input, Output, View> {
  start(): readonly Output[];
  handle(input: Input): readonly Output[];
  /** Returns the actor's view: plain data that fully determines its future behavior. */
  view(): View;
}

/** One state of an actor. States with equal views are the same object. */
export interface ActorState<Input, Output, View> {
  readonly id: number;
  readonly view: View;
  /** Returns the transition for an input. Inputs are compared by identity. */
  take(input: Input): Step<Input, Output, View>;
}

export interface Step<Input, Output, View> {
  readonly after: ActorState<Input, Output, View>;
  /** Equal outputs are the same object. */
  readonly outputs: readonly Output[];
}

/** The inputs by which a state was first reached. */
interface Past<Start, Input> {
  readonly start: Start;
  readonly inputs: readonly Input[];
}

const RUNNING_MAX = 500;
/** One in this many revisits of a known state is verified to behave like the first visit. */
const VERIFY_EVERY = 8;

/**
 * Memoizes the transitions of an actor, so the real code runs only once for each pair of state and input. An actor
 * cannot be copied, so an earlier state is restored by replaying its inputs. Throws if two actors with equal views
 * behave differently, which means that the view omits relevant state.
 */
export class ActorStates<Start, Input, Output extends object, View> {
  readonly #create: (start: Start) => Actor<Input, Output, View>;
  readonly #outputs: Interner<Output>;
  readonly #states = new Map<string, ActorState<Input, Output, View>>();
  readonly #steps = new Map<ActorState<Input, Output, View>, Map<Input, Step<Input, Output, View>>>();
  readonly #begun = new Map<string, Step<Input, Output, View>>();
  /** The most recent actors by their current state. Continuing one is cheaper than replaying its inputs. */
  readonly #running = new Map<ActorState<Input, Output, View>, Actor<Input, Output, View>>();
  #revisits = 0;

  constructor(create: (start: Start) => Actor<Input, Output, View>, outputs: Interner<Output>) {
    this.#create = create;
    this.#outputs = outputs;
  }

  /** Returns the first state and outputs of an actor. `start` must be plain data, because its JSON is the cache key. */
  begin(start: Start): Step<Input, Output, View> {
    return getOrCreate(this.#begun, JSON.stringify(start), () => {
      const actor = this.#create(start);
      const outputs = this.#known(actor.start());
      return { after: this.#stateOf(actor, { start, inputs: [] }), outputs };
    });
  }

  #stateOf(actor: Actor<Input, Output, View>, past: Past<Start, Input>): ActorState<Input, Output, View> {
    const view = actor.view();
    const key = JSON.stringify(view);
    const known = this.#states.get(key);
    if (known !== undefined) return known;
    const steps = new Map<Input, Step<Input, Output, View>>();
    const take = (input: Input) => getOrCreate(steps, input, () => this.#step(state, past, input));
    const state: ActorState<Input, Output, View> = { id: this.#states.size, view, take };
    this.#states.set(key, state);
    this.#steps.set(state, steps);
    return state;
  }

  #step(
    state: ActorState<Input, Output, View>,
    { start, inputs }: Past<Start, Input>,
    input: Input,
  ): Step<Input, Output, View> {
    const actor = this.#running.get(state) ?? this.#repeat({ start, inputs });
    this.#running.delete(state);
    const outputs = this.#known(actor.handle(input));
    const after = this.#stateOf(actor, { start, inputs: [...inputs, input] });
    if (after !== state && this.#steps.get(after)!.size > 0 && ++this.#revisits % VERIFY_EVERY === 0)
      this.#compare(after, actor);
    else this.#keep(after, actor);
    return { after, outputs };
  }

  #repeat({ start, inputs }: Past<Start, Input>): Actor<Input, Output, View> {
    const actor = this.#create(start);
    actor.start();
    for (const input of inputs) actor.handle(input);
    return actor;
  }

  #keep(state: ActorState<Input, Output, View>, actor: Actor<Input, Output, View>): void {
    this.#running.set(state, actor);
    if (this.#running.size > RUNNING_MAX) this.#running.delete(this.#running.keys().next().value!);
  }

  /** Verifies that an actor which reached a known state by another path behaves like the first one. */
  #compare(state: ActorState<Input, Output, View>, actor: Actor<Input, Output, View>): void {
    const steps = [...this.#steps.get(state)!];
    const [input, { after, outputs }] = steps[this.#revisits % steps.length]!;
    const others = this.#known(actor.handle(input));
    const isSame = others.length === outputs.length && others.every((output, at) => output === outputs[at]);
    invariant(
      isSame && JSON.stringify(actor.view()) === JSON.stringify(after.view),
      `two paths to one state behave differently, so its view leaves something out: ${JSON.stringify(state.view)}`,
    );
  }

  #known(outputs: readonly Output[]): readonly Output[] {
    return outputs.map((output) => this.#outputs.one(output));
  }
}
