/** A program around `startChild`: parent LINE KUBECONFIG. It prints the child's output, and kills it, exits or crashes when the child says so. */
import { startChild } from '../../../src/host/outside/child.ts';

const [line = '', kubeconfig = ''] = process.argv.slice(2);
const child = startChild({
  line,
  folder: process.cwd(),
  kubeconfig,
  environment: process.env,
  onOutput(piece) {
    process.stdout.write(piece);
    if (piece.includes('please kill')) child.kill();
    if (piece.includes('please interrupt')) process.emit('SIGINT', 'SIGINT');
    if (piece.includes('please crash')) throw new Error('crashed');
  },
  onLeftFiles() {},
  onExit: (status) => console.log(`status ${status}`),
});
