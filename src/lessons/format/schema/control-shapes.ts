/** Schema of the field `controls`. */

import { fields, list, mapped, optional, type Shape, text } from '../../../sim/lib/schema/shape.ts';
import { commandForPod, type ListedControl } from '../lesson/controls.ts';

const MOST_WORDS = 3;

const label = (description: string) =>
  mapped(text(description), (words, place) => {
    if (words.trim().split(/\s+/).length > MOST_WORDS || words.includes('\n'))
      place.complain('needs one to three words');
    return words;
  });

const own = text('A thing with its own controls: deployment/web, pod/web, node/node-1');

const button = mapped(
  fields('A button that runs a command', {
    at: text('The thing on which it sits: deployment/web; with pods/app=web, each such pod has one'),
    en: label('Its label in English, of one to three words'),
    es: label('Its label in Spanish'),
    run: text('Its command, in one line. On a pod, $POD is the name of that pod'),
  }),
  ({ at, en, es, run }, place): ListedControl => {
    if (run.trim().includes('\n')) place.at('run').complain('must be one line');
    if (commandForPod(run, '') !== run && !/^pods?\//.test(at))
      place.at('run').complain('has $POD, so at must name pods, such as pods/app=web');
    return { at, button: { label: { en, es }, run: run.trim() } };
  },
);

const control: Shape<ListedControl> = {
  schema: { anyOf: [own.schema, button.schema] },
  isOptional: false,
  read: (place) => (typeof place.value === 'string' ? { at: own.read(place) } : button.read(place)),
};

export const controlsField = (description: string) => optional(list(description, control));
