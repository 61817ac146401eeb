import type { MessageTypeDefinition } from '@grpc/proto-loader';
import type { Arguments, Help } from '../../command.ts';
import { findMethod } from '../../grpc/find-method.ts';
import { loadServices } from '../../grpc/load-services.ts';

export const options = {};

export const help: Help = {
  positionals: { method: 'A method, as Service.Method; if omitted, all methods are listed' },
  examples: [['Show the request and response of a method', 'moldau grpc describe Admin.Metadata']],
};

/** A protobuf field descriptor. */
interface Field {
  readonly name: string;
  readonly type: string;
  readonly typeName: string;
  readonly label: string;
}

/** Lists all methods, or prints the request and response types of one. */
export async function run(args: Arguments<typeof options, { readonly method?: string }>): Promise<void> {
  const { methods } = loadServices();
  if (args.method === undefined) {
    process.stdout.write(methods.map(({ name }) => `${name}\n`).join(''));
    return;
  }
  const { name, definition } = findMethod(methods, args.method);
  const { requestType, responseType, requestStream, responseStream } = definition;
  process.stdout.write(
    `${name}\n${describe(requestType, 'takes', requestStream)}${describe(responseType, 'gives', responseStream)}`,
  );
}

function describe(message: MessageTypeDefinition<object, object>, does: string, stream: boolean): string {
  const { name, field } = message.type as { readonly name: string; readonly field: readonly Field[] };
  const fields = field.map(({ name, type, typeName, label }) => {
    const plain = typeName === '' ? type.replace('TYPE_', '').toLowerCase() : typeName;
    return `  ${name}: ${plain}${label === 'LABEL_REPEATED' ? '[]' : ''}\n`;
  });
  return `${does} ${stream ? 'a stream of ' : ''}${name}\n${fields.join('')}`;
}
