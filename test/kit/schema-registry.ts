import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest, type RequestOptions } from 'node:https';
import { text } from 'node:stream/consumers';

/** Registers the Avro schema `"string"` under a subject. `options` has the CA and the credentials of a secured registry. */
export async function registerSubject(url: string, subject: string, options: RequestOptions = {}): Promise<void> {
  const headers = { 'content-type': 'application/vnd.schemaregistry.v1+json' };
  await send(`${url}/subjects/${subject}/versions`, { ...options, method: 'POST', headers }, { schema: '"string"' });
}

export async function listSubjects(url: string, options: RequestOptions = {}): Promise<string[]> {
  return JSON.parse(await send(`${url}/subjects`, options));
}

/** Throws an error that begins with the status, unless that is 200. */
async function send(url: string, options: RequestOptions, body?: object): Promise<string> {
  const request = (url.startsWith('https:') ? httpsRequest : httpRequest)(url, { ...options, agent: false });
  const [response] = (await once(request.end(JSON.stringify(body)), 'response')) as [IncomingMessage];
  const content = await text(response);
  if (response.statusCode !== 200) throw new Error(`${response.statusCode} from ${url}: ${content}`);
  return content;
}
