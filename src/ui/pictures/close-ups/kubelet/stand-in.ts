/** The kubelet's close-up in a project, where a program of the learner does the kubelet's work. */
import type { Bilingual, Language } from '../../../../sim/lib/language.ts';
import type { ProgramView } from '../../../cluster/parts-view.ts';
import { statusOfProgram } from '../../subject/programs.ts';
import type { KubeletCloseUp } from './data.ts';
import { type Emphasis, pictureOfNode } from './kubelet.ts';
import type { NodeReading } from './node.ts';
import type { KubeletWords } from './words.ts';

const english = {
  of: (file: string, host: string) => `${file} on ${host}`,
  unbegun: (file: string) => `${file} has made no sandbox for it`,
  unstarted: (file: string) => `${file} has started no container`,
  unrestarted: (file: string) => `${file} has not restarted it`,
  unreported: 'its status in the API is not Ready',
  notReady: (host: string) => `The API says that ${host} is NotReady`,
};

const spanish: typeof english = {
  of: (file, host) => `${file} en ${host}`,
  unbegun: (file) => `${file} no le ha creado un sandbox`,
  unstarted: (file) => `${file} no ha arrancado ningún contenedor`,
  unrestarted: (file) => `${file} no lo ha reiniciado`,
  unreported: 'su status en la API no dice que esté listo',
  notReady: (host) => `La API dice que ${host} está NotReady`,
};

const wordsIn: Bilingual<typeof english> = { en: english, es: spanish };

/** A kubelet that is out on purpose is no outage. */
export function pictureOfStandIn(
  node: NodeReading,
  program: ProgramView,
  emphasis: Emphasis,
  words: KubeletWords,
  language: Language,
): KubeletCloseUp {
  const own = wordsIn[language];
  const outages = node.outages.filter((outage) => outage !== 'kubeletStopped');
  const picture = {
    ...pictureOfNode({ ...node, outages, hasStandIn: true }, emphasis, naming(program.file, words, own)),
    kubelet: statusOfProgram(program, language),
  };
  const isSilent = outages.length === 0 && node.isReady === false;
  return isSilent ? { ...picture, headline: { health: 'broken', text: own.notReady(node.host) } } : picture;
}

function naming(file: string, words: KubeletWords, own: typeof english): KubeletWords {
  const { situations } = words;
  const because = (kind: keyof typeof situations, why: string): (typeof situations)[typeof kind] => {
    return (terms) => ({ ...situations[kind](terms), why: [why, terms.cause], sentence: `${terms.pod}: ${why}.` });
  };
  return {
    ...words,
    of: (host) => own.of(file, host),
    situations: {
      ...situations,
      unseen: because('unseen', own.unbegun(file)),
      halted: because('halted', own.unstarted(file)),
      dead: because('dead', own.unrestarted(file)),
      started: because('started', own.unreported),
    },
  };
}
