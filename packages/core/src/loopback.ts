/** Whether only this machine is reached by that name or address. An IPv6 address has no brackets. */
export function isLoopback(host: string): boolean {
  return /^(?:localhost|(?:::ffff:)?127(?:\.\d{1,3}){1,3}|::1)$/i.test(host);
}
