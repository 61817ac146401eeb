/** Whether the text has the form `host:port`, with an IPv6 address in brackets. */
export function isAddress(text: string): boolean {
  const port = Number(/^(?:\[[0-9a-f:.]+\]|[\w.-]+):(\d{1,5})$/i.exec(text)?.[1]);
  return port > 0 && port < 65_536;
}

/** Splits `host:port`. An IPv6 address loses its brackets. */
export function splitAddress(address: string): { readonly host: string; readonly port: number } {
  const colon = address.lastIndexOf(':');
  return { host: address.slice(0, colon).replace(/^\[|\]$/g, ''), port: Number(address.slice(colon + 1)) };
}

/** Formats `host:port`. An IPv6 address gets brackets. */
export function joinAddress(host: string, port: number | string): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}
