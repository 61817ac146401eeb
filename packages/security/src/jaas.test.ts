import { expect, test } from 'vitest';
import { type JaasModule, jaasLogins, readJaas, readJaasFile } from './jaas.ts';

const revealed = ({ options }: JaasModule) => Object.fromEntries([...options].map(([name, v]) => [name, v.reveal()]));

test('values are bare or quoted, and comments of both kinds are passed over', () => {
  const [module] = readJaas(`a.Plain /* why */ REQUIRED username=node password = 'it\\'s' // to the end
    user_alice="a;b=//c\\"\\101\\n" "user_b b"=x ;`);
  expect(module!.className).toBe('a.Plain');
  expect(revealed(module!)).toEqual({ username: 'node', password: "it's", user_alice: 'a;b=//c"A\n', 'user_b b': 'x' });
  const { own, users } = jaasLogins(module!);
  expect([own?.user, ...users.keys()]).toEqual(['node', 'alice', 'b b']);
});

test('a file has sections of several modules', () => {
  const sections = readJaasFile('KafkaServer { a.One required; a.Two optional x=1; };\nclients.KafkaServer { };');
  expect([...sections].map(([name, modules]) => [name, modules.map(revealed)])).toEqual([
    ['KafkaServer', [{}, { x: '1' }]],
    ['clients.KafkaServer', []],
  ]);
});

test.each([
  ['', 'the class of a login module is missing at the end'],
  ['a.Plain password=hunter2;', "'required' is missing at character 9"],
  ['a.Plain required password="hunter2"', "an option or ';' is missing at the end"],
  ['a.Plain required\npassword="hunter2;', 'a value is missing at line 2, character 10'],
  ['a.Plain required password=my hunter2;', "'=' is missing at character 37"],
])('a syntax error gives its position, and never quotes the text (W14): %j', (text, message) => {
  expect(() => readJaas(text)).toThrow(expect.objectContaining({ name: 'JaasError', message }));
});

test('backslashes that continue lines are skipped, as a variable keeps them', () => {
  const [module] = readJaas('a.Plain required\\\n  username="a" \\ \r\n  password=b\\c \\ user_a=d\\\n;');
  expect(revealed(module!)).toEqual({ username: 'a', password: 'b\\c', user_a: 'd' });
});

test.each(['\u201chunter2\u201d', '\u201ehunter 2\u201c', '\u2018hunter2\u2019', '"hunter2\u201d'])(
  'the quotes of %s are named',
  (value) => {
    expect(() => readJaas(`a.Plain required user_a=${value};`)).toThrow(/^(?!.*hunter).*typographic quote/);
  },
);
