// One file for all of them: what several files shared with the first page would be a request of its own for each.
export { Glass } from './pages/glass/glass.tsx';
export { Reassignments } from './pages/moves/moves.tsx';
export { Security } from './pages/security/security.tsx';
