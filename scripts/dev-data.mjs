// The thread in which `npm run dev` computes one part of scripts/precompute.ts.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parentPort, workerData } from 'node:worker_threads';

const { root, outdir, part } = workerData;
const { precompute } = await import(pathToFileURL(join(outdir, 'precompute.js')).href);
parentPort.postMessage(await precompute(root, outdir, part));
