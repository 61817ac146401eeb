// biome-ignore lint/suspicious/noExplicitAny: this wraps Node functions of any signature
type Any = any;

/** Wraps one call. `call` invokes the original function with the current contents of `args`. */
export type Around = (call: () => Any, args: Any[], self: Any) => Any;

/** Routes every call of `owner[name]`, including `new`, through `around`. The function keeps its properties. */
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
