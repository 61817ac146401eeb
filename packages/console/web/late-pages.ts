// One bundle for all lazy pages. With several, each chunk that they shared with the first page would cost a request.
export { Glass } from './pages/glass/glass.tsx';
export { Reassignments } from './pages/reassignments/reassignments.tsx';
export { Security } from './pages/security/security.tsx';
