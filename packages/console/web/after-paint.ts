/** Resolves when the browser has drawn its next frame. A hidden tab draws none. */
export function afterPaint(): Promise<void> {
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}
