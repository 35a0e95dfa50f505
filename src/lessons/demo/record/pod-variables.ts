/** A pod gets another random name in each run. So a demo looks the pod up offstage, by its labels and its node, and uses a variable. */

import { isOnMachine } from '../../../shell/laptop/terminals/place.ts';
import { quote } from '../../../shell/laptop/text/bash-text.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { text } from '../../../sim/lib/fields.ts';
import type { Entry, TypedLine } from './typed-lines.ts';

/** Their values are random too, or only repeat another label. */
const UNSTABLE_LABEL = /controller-uid$|-hash$|^pod-template-generation$|^batch\.kubernetes\.io\//;
const QUOTED_OR_NAME = /"(?:[^"\\]|\\.)*"|'[^']*'|[a-z\d][a-z\d.-]*/g;

export class PodVariables {
  /** By the pod's name. */
  readonly #variables = new Map<string, string>();

  /** @returns the entry, after the commands that set the variables which it uses first */
  replaceNames(entry: Entry, { place, pods }: TypedLine): Entry[] {
    if (entry.kind !== 'command' || !isOnMachine(place, 'laptop') || entry.text.includes('\n')) return [entry];
    const lookUps: Entry[] = [];
    const replace = (word: string): string => {
      if (/^["']/.test(word)) {
        const inner = word.slice(1, -1).replace(/[a-z\d][a-z\d.-]*/g, (name) => {
          const replaced = replace(name);
          return replaced === name || word[0] === '"' ? replaced : `'${replaced}'`;
        });
        return word[0] + inner + word[0];
      }
      const pod = pods.find(({ metadata }) => metadata.name === word);
      if (pod && !this.#variables.has(word)) {
        const variable = `POD${this.#variables.size === 0 ? '' : this.#variables.size + 1}`;
        this.#variables.set(word, variable);
        lookUps.push({ kind: 'offstage', text: `${variable}=$(${lookUpOf(pod)})` });
      }
      return this.#variables.has(word) ? `$${this.#variables.get(word)}` : word;
    };
    const replaced = entry.text.replace(QUOTED_OR_NAME, replace);
    return [...lookUps, { ...entry, text: replaced }];
  }
}

function lookUpOf(pod: KubeObject): string {
  const { labels = {}, namespace = 'default' } = pod.metadata;
  const selector = Object.entries(labels)
    .filter(([key]) => !UNSTABLE_LABEL.test(key))
    .map((label) => label.join('='));
  return [
    'kubectl get pods',
    ...(namespace === 'default' ? [] : [`-n ${namespace}`]),
    ...(selector.length === 0 ? [] : [`-l ${quote(selector.join(','))}`]),
    `--field-selector spec.nodeName=${text(pod, 'spec', 'nodeName')}`,
    "--sort-by .metadata.creationTimestamp -o jsonpath='{.items[-1].metadata.name}'",
  ].join(' ');
}
