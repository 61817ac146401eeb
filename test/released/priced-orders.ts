// Runs a table join behind a keyBy until SIGTERM, with the release whose SDK is given. It prints its events and its error.
//
//   node test/released/priced-orders.ts SDK_URL BOOTSTRAP STATE_DIR
const [sdkUrl, bootstrap, stateDir] = process.argv.slice(2) as [string, string, string];
const { connect, text, topic }: typeof import('@moldau/client') = await import(sdkUrl);
const libraryUrl = new URL('../../processing/src/index.ts', sdkUrl).href;
const { topology }: typeof import('@moldau/processing') = await import(libraryUrl);

const typed = (name: string) => topic(name, { key: text, value: text });
const app = topology('shop');
app
  .stream(typed('orders'))
  .keyBy('by-product', (order) => order.split(' ')[0]!)
  .joinTable('price', typed('prices'), (order, price) => `${order} at ${price}`)
  .to(typed('priced'));
app.on('task', ({ task, phase }) => console.log(`task ${task} is ${phase}`));
app.on('stalled', ({ error }) => console.log(`stalled: ${error.message}`));

await using client = await connect({ bootstrap });
const ending = new AbortController();
process.once('SIGTERM', () => ending.abort());
await app.run(client, { stateDir, signal: ending.signal }).catch((error) => console.log(`failed: ${error.message}`));

export {};
