// What the browser keeps from one visit to the next. One that keeps nothing throws at every look.

export function recall(name: string): string | undefined {
  try {
    return localStorage.getItem(`moldau.${name}`) ?? undefined;
  } catch {
    return undefined;
  }
}

export function remember(name: string, value: string | undefined): void {
  try {
    if (value === undefined) localStorage.removeItem(`moldau.${name}`);
    else localStorage.setItem(`moldau.${name}`, value);
  } catch {
    // the choice holds for this visit
  }
}
