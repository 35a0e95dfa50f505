/** The sentences of a post-mortem. They are short, because it has two pages. */
import { type Bilingual, counted } from '../../../sim/lib/language.ts';
import type { STRIP_SIGNS, Visit } from '../../texts/strip-block.ts';

const english = {
  unsolved: 'The post-mortem is written when the incident is solved.',
  symptom: (headline: string, length: string | undefined) =>
    `**Symptom:** ${headline}.${length === undefined ? '' : ` The visitors from 0:00 to ${length}:`}`,
  strip: {
    legend: ({ ok, slow, failed, change, back }: typeof STRIP_SIGNS) =>
      `${ok} ok ${slow} slow ${failed} failed ${change} your change ${back} back`,
    until: (visit: Visit | undefined, time: string) =>
      `${{ ok: 'served', slow: 'slow', failed: 'failed', none: 'unknown' }[visit ?? 'none']} until ${time}`,
    mixed: 'then mixed',
    spoken: (periods: string, changes: string) =>
      `Requests: ${periods}.${changes === '' ? '' : ` Your changes: at ${changes}.`}`,
  },
  restored: (time: string, lost: number, slow: number) =>
    `✓ **Service was back** after ${time}. Requests: ${lost} failed${slow > 0 ? `, ${slow} slow` : ''}.`,
  holds: '✓ **It holds** until the next morning.',
  earlierTry: (lack: string) => `An earlier try did not. ${lack}`,
  cause: '**Cause:**',
  inBrief: (marks: string) => `${marks}. \`more\` explains it.`,
  fix: (change: string) => (change === '' ? '**Fixed.**' : `**Fix:** ${change}.`),
  changeTo: (name: string) => `your change to ${name}`,
  workedAround: '**Fix:** you got around it.',
  logged: (time: string) => `In the log at ${time}.`,
  unlogged: 'Not in the log.',
  noChange: 'Nothing in the log caused it.',
  source: (number: number, all: number, title: string, url: string) =>
    `**A real case like ${all === 1 ? 'this' : `cause ${number}`}:** ${title}, ${url}`,
  log: '**The change log**',
  guilty: (number: number, all: number) => (all === 1 ? 'the cause' : `cause ${number}`),
  innocent: 'harmless',
  shortest: '**The shortest way**',
  lessons: (ids: readonly string[]) => `To learn more: ${ids.map((id) => `\`learn ${id}\``).join(', ')}.`,
  share: 'This line gives no cause away; type `copy` to share it:',
  result: (time: string, commands: number, help: 'none' | 'solution' | number) =>
    `${time}, ${counted(commands, 'command')}, ${help === 'none' ? 'no help' : help === 'solution' ? 'with help' : counted(help, 'hint')}`,
  chain: (number: number, all: number) => (all === 1 ? 'From the symptom to the cause' : `Cause ${number} of ${all}`),
  whereItFails: 'Where the trouble showed.',
  ledTo: (object: string) => `The fault was in ${object}.`,
};

const spanish: typeof english = {
  unsolved: 'El post mortem se escribe cuando el incidente está resuelto.',
  symptom: (headline, length) =>
    `**Síntoma:** ${headline}.${length === undefined ? '' : ` Las visitas de 0:00 a ${length}:`}`,
  strip: {
    legend: ({ ok, slow, failed, change, back }) =>
      `${ok} bien ${slow} lenta ${failed} falla ${change} tu cambio ${back} vuelve`,
    until: (visit, time) =>
      `${{ ok: 'atendidas', slow: 'lentas', failed: 'fallidas', none: 'sin datos' }[visit ?? 'none']} hasta ${time}`,
    mixed: 'después, de todo un poco',
    spoken: (periods, changes) => `Peticiones: ${periods}.${changes === '' ? '' : ` Tus cambios: en ${changes}.`}`,
  },
  restored: (time, lost, slow) =>
    `✓ **El servicio volvió** en ${time}. Peticiones: ${counted(lost, 'fallida')}${slow > 0 ? `, ${counted(slow, 'lenta')}` : ''}.`,
  holds: '✓ **Aguanta** hasta la mañana siguiente.',
  earlierTry: (lack) => `Un intento anterior no aguantó. ${lack}`,
  cause: '**Causa:**',
  inBrief: (marks) => `${marks}. \`más\` la explica.`,
  fix: (change) => (change === '' ? '**Arreglado.**' : `**Arreglo:** ${change}.`),
  changeTo: (name) => `tu cambio en ${name}`,
  workedAround: '**Arreglo:** la evitaste por otro camino.',
  logged: (time) => `En el registro a las ${time}.`,
  unlogged: 'No está en el registro.',
  noChange: 'Nada del registro lo causó.',
  source: (number, all, title, url) =>
    `**Un caso real como ${all === 1 ? 'este' : `la causa ${number}`}:** ${title}, ${url}`,
  log: '**El registro de cambios**',
  guilty: (number, all) => (all === 1 ? 'la causa' : `causa ${number}`),
  innocent: 'inofensivo',
  shortest: '**El camino más corto**',
  lessons: (ids) => `Para saber más: ${ids.map((id) => `\`learn ${id}\``).join(', ')}.`,
  share: 'Esta línea no revela ninguna causa; escribe `copiar` para compartirla:',
  result: (time, commands, help) =>
    `${time}, ${counted(commands, 'comando')}, ${help === 'none' ? 'sin ayuda' : help === 'solution' ? 'con ayuda' : counted(help, 'pista')}`,
  chain: (number, all) => (all === 1 ? 'Del síntoma a la causa' : `Causa ${number} de ${all}`),
  whereItFails: 'Dónde se notaba el problema.',
  ledTo: (object) => `El fallo estaba en ${object}.`,
};

export const postMortemWords: Bilingual<typeof english> = { en: english, es: spanish };
