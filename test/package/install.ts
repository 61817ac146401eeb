// Downloads the releases of Node that the package tests run on, so that CI can do it in the background.
import { brokerVersions, clientVersions, nodeBinary } from './node-releases.ts';

for (const version of [...brokerVersions, ...clientVersions]) process.stdout.write(`${await nodeBinary(version)}\n`);
