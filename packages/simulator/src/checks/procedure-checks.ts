import { fail } from './violation.ts';

/** Ends the run, because a procedure has reported success for part of its work. */
export function failIncomplete(what: string): never {
  fail('PR1 a procedure that succeeds has done all its work', what);
}

/** Ends the run, because a procedure has changed or given up something that its preview did not name. */
export function failUnshown(what: string): never {
  fail('PR2 a preview names all that its procedure changes', what);
}
