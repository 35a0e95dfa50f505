/** `minikube image load`. @source cmd/minikube/cmd/image.go */

import { INTERRUPTED } from '../../terminals/ctrl-c.ts';
import { importImage, provideImage, refuseArchive, refuseWithoutFolder } from '../load-image.ts';
import { exitDueTo, isOn, nodesOf, type Subcommand } from './invocation.ts';

const ARCHIVE = /^-$|^[./]|\.(?:tar|tgz|tar\.gz)$/;
const NO_IMAGE =
  'Please provide an image in your local daemon to load into minikube via <minikube image load IMAGE_NAME>';

export const imageLoad: Subcommand = {
  // An image has the same content wherever it comes from, so these have no effect.
  flags: ['--daemon', '--remote', '--overwrite'],
  takesOperands: true,
  async run({ io, operands }) {
    const refusal = refuseWithoutFolder(io, 'minikube image load');
    if (refusal !== undefined) return refusal;
    if (operands.length === 0) return exitDueTo(io, 'MK_USAGE', NO_IMAGE);
    const archive = operands.find((operand) => ARCHIVE.test(operand));
    if (archive !== undefined) return refuseArchive(io, `minikube image load ${archive}`);
    const failWith = (problem: string) => exitDueTo(io, 'GUEST_IMAGE_LOAD', `Failed to load image: ${problem}`);
    for (const image of operands) {
      if (provideImage(io, image) === undefined) return failWith(`could not parse reference: ${image}`);
      for (const node of nodesOf(io).filter(({ name }) => isOn(io, name))) {
        const problem = await importImage(io, node.name, image);
        if (io.signal.aborted) return INTERRUPTED;
        if (problem !== undefined) return failWith(`ctr images import: ${problem}`);
      }
    }
    return 0;
  },
};
