// The schema registry's worker process. Only this process loads the parsers.
import { runSchemaTask, withRecentResults } from '@moldau/registry/worker';
import { serveSchemaTasks } from './serve-schema-tasks.ts';

serveSchemaTasks(withRecentResults(runSchemaTask));
