// Preloaded into a test's child process, so that the child exits with the test, even if the test is killed.
import { Socket } from 'node:net';

if (process.stdin instanceof Socket)
  process.stdin
    .once('close', () => process.exit(1))
    .resume()
    .unref();
