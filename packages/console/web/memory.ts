// Stores preferences in localStorage. A browser with storage disabled throws on every access.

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
    // the preference then lasts until the page is closed
  }
}
