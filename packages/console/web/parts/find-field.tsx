import { useMemo, useState } from 'preact/hooks';
import { route, setQuery } from '../route.ts';
import { Field } from './field.tsx';

/** The delay before typed text is put in the URL, because browsers limit how often a page may change it. */
const SETTLE_MS = 150;

let timer: ReturnType<typeof setTimeout> | undefined;

/** A search field that filters a table while the user types, and keeps its text in the URL. */
export function useFind<Row>(label: string, textOf: (row: Row) => string) {
  const inAddress = route.value.query.get('find') ?? '';
  const [typed, setTyped] = useState<{ text: string; over: string }>();
  const text = typed?.over === inAddress ? typed.text : inAddress;
  const filter = useMemo(() => {
    const wanted = text.trim().toLowerCase();
    return wanted === '' ? undefined : (row: Row) => textOf(row).toLowerCase().includes(wanted);
  }, [text]);
  const onChange = (text: string) => {
    setTyped({ text, over: inAddress });
    const view = route.peek().path.join('/');
    clearTimeout(timer);
    timer = setTimeout(() => {
      if (route.peek().path.join('/') === view) setQuery({ find: text });
      setTyped(undefined);
    }, SETTLE_MS);
  };
  return { filter, field: <Field label={label} type="search" size={28} value={text} onChange={onChange} /> };
}
