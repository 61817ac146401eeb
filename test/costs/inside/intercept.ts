// biome-ignore lint/suspicious/noExplicitAny: any function of Node is watched, whatever it takes
type Any = any;

/** Stands in for one call. `call` makes it, with the arguments as they are by then. */
export type Around = (call: () => Any, args: Any[], self: Any) => Any;

/** Lets every call of `owner[name]` go through `around`, `new` too. The function keeps its properties. */
export function intercept(owner: object, name: string, around: Around): void {
  const value = intercepted(Reflect.get(owner, name), around);
  Object.defineProperty(owner, name, { value, configurable: true, writable: true });
}

export function intercepted<Callable extends (...args: Any[]) => Any>(original: Callable, around: Around): Callable {
  return new Proxy(original, {
    apply: (target, self, args) => around(() => Reflect.apply(target, self, args), args, self),
    construct: (target, args, made) => around(() => Reflect.construct(target, args, made), args, undefined),
  });
}
