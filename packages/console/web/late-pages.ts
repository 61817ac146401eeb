// All lazily loaded pages form one bundle. Separate bundles would split shared code into more files, and the first page
// would need a request for each.
export { Applications } from './pages/applications/applications.tsx';
export { Glass } from './pages/glass/glass.tsx';
export { Mirrors } from './pages/mirrors.tsx';
export { Reassignments } from './pages/reassignments/reassignments.tsx';
export { Subjects } from './pages/schemas/subjects.tsx';
export { Security } from './pages/security/security.tsx';
