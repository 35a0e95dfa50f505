/** Remembers that a demo's script has run `exit`. The mark lies in the world, so it is saved with a talk, and going back takes it away. */
import type { KernelState } from '../../../sim/cluster/world.ts';
import type { Bilingual, Language } from '../../../sim/lib/language.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { injectCopy } from '../home/real-files.ts';

const MARK = '/etc/k8s-descompuesto/script-has-ended';

const SCRIPT_ENDED: Bilingual<string> = {
  en: 'k8s-descompuesto: the script has ended with exit, so its further commands are not played.\n',
  es: 'k8s-descompuesto: el script ha terminado con exit, así que sus demás comandos no se ejecutan.\n',
};

/** @returns the line that says so */
export function markScriptEnd(gateway: Gateway, language: Language): string {
  injectCopy(gateway, { type: 'append-file', host: 'laptop', path: MARK, content: '\n' });
  return SCRIPT_ENDED[language];
}

export function hasScriptEnded(state: KernelState): boolean {
  return state.hosts.get('laptop')?.files.has(MARK) === true;
}
