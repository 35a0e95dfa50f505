/** The texts that have a plural or an optional part, in both languages. */

import { expect, test } from 'vitest';
import { doctorText } from '../../../../../src/host/cli/commands/doctor-words.ts';
import { ON_CLUSTER_TEXT } from '../../../../../src/host/cli/on-cluster/words.ts';
import type { Language } from '../../../../../src/sim/lib/language.ts';
import { plainTexts } from '../../../../../src/ui/plain/words.ts';
import { textFor } from '../../../../../src/ui/tutor/app/text/text.ts';
import { pageWords } from '../../../../../src/ui/web/words/page-words.ts';
import { pageSceneWords } from '../../../../../src/ui/web/words/scene-words.ts';
import { capitalized } from '../../../../../src/ui/words/capitalized.ts';
import { decideLanguage } from '../../../../../src/ui/words/decide-language.ts';

const textsIn = (language: Language) => ({
  ...textFor(language),
  doctor: doctorText[language],
  onCluster: ON_CLUSTER_TEXT[language],
  page: pageWords[language],
  pageScene: pageSceneWords[language],
  plain: plainTexts[language],
});
type Texts = ReturnType<typeof textsIn>;
const inBoth = <Result>(say: (text: Texts) => Result) => [say(textsIn('en')), say(textsIn('es'))];

/** Only the words that depend on the case are compared, so that a text can be reworded around them. */
const withWords = (words: string) =>
  expect.stringMatching(new RegExp(`(?<![\\p{L}\\d-])${words.replace(/[^\p{L}\d ]/gu, '[$&]')}(?![\\p{L}\\d])`, 'u'));

// biome-ignore format: one line for each case
test.each<[string, string, (text: Texts, count: number) => string]>([
  ['1 more goal|2 more goals', '1 objetivo|2 objetivos', (text, count) => text.lesson.moreGoals(count)],
  ['1 later change|2 later changes', '1 cambio posterior|2 cambios posteriores', (text, count) => text.lesson.laterChanges(count)],
  ['1 pod|2 pods', '1 pod|2 pods', (text, count) => text.cluster.pods(count)],
  ['1 node|2 nodes', '1 nodo|2 nodos', (text, count) => text.cluster.nodes(count)],
  ['1 service|2 services', '1 Service|2 Services', (text, count) => text.cluster.services(count)],
  ['1 pod not|2 pods not', '1 pod no está|2 pods no están', (text, count) => text.cluster.notReady(count)],
  ['1 found|2 found', '1 resultado|2 resultados', (text, count) => text.find.found(count)],
  ['1 more line|2 more lines', '1 línea|2 líneas', (text, count) => text.shell.above(count)],
  ['1 more column|2 more columns', '1 columna|2 columnas', (text, count) => text.shell.wider(count)],
  ['1 pod, 1 service|2 pods, 2 services', '1 pod, 1 Service|2 pods, 2 Services', (text, count) => text.words.size(3, count, count)],
  ['1 task|2 tasks', '1 tarea|2 tareas', (text, count) => text.exam.size('CKA', count, 30)],
  ['1 task|2 tasks', '1 tarea|2 tareas', (text, count) => text.exam.shortSize('CKA', count)],
  ['once|2 times', 'una vez|2 veces', (text, count) => text.exam.interrupted(count)],
  ['1 point|2 points', '1 punto|2 puntos', (text, count) => text.exam.distance(-count)],
  ['1 point|2 points', '1 punto|2 puntos', (text, count) => text.exam.pointsLost(count)],
  ['one cause|two causes', 'una causa|dos causas', (text, count) => text.incident.level(count)],
  ['a ticket|hide each other', 'un ticket|ocultarse', (text, count) => text.incident.about(count)],
  ['`undo` to go|`undo` 2 times', '`deshacer` para|`deshacer` 2 veces', (text, count) => text.learning.setback.undo(count)],
  ['line 7|lines 7', 'línea 7|líneas 7', (text, count) => text.learning.demoFiles.atLines('7', count)],
  ['step 7|steps 7', 'paso 7|pasos 7', (text, count) => text.learning.demoFiles.atSteps('7', count)],
  ['was right|were right', 'acertó|acertaron', (text, count) => text.present.howManyRight(count, 5)],
  ['1 other branch|2 other branches', '1 rama|2 ramas', (text, count) => text.time.others(count)],
  ['1 field|2 fields', '1 campo|2 campos', (text, count) => text.xray.history.set(count)],
  ['1 watch|2 watches', '1 watch|2 watches', (text, count) => text.xray.watchers.watches(count)],
  ['1 restart|2 restarts', '1 reinicio|2 reinicios', (text, count) => text.xray.node.restarts(count)],
  ['1 object differs|2 objects differ', 'difiere 1 objeto|difieren 2 objetos', (text, count) => text.xray.caches.stale(9, count)],
  ['once|2 times', 'una vez|2 veces', (text, count) => text.xray.queue.failures(count)],
  ['1 entry|2 entries', 'sobra 1 entrada|sobran 2 entradas', (text, count) => text.xray.raft.conflicts(count)],
  ['1 cluster|2 clusters', '1 clúster|2 clústeres', (text, count) => text.doctor.cache('/cache', count, '5', 9)],
  ['1 text file is|2 text files are', '1 archivo|2 archivos', (text, count) => text.page.folder.taken(count)],
  ['1 answered|2 answered', '1 respondida|2 respondidas', (text, count) => text.pageScene.answered(count)],
  ['1 slow|2 slow', '1 lenta|2 lentas', (text, count) => text.pageScene.slow(count)],
  ['1 lost|2 lost', '1 perdida|2 perdidas', (text, count) => text.pageScene.lost(count)],
])('one and two are %s, and %s', (english, spanish, say) => {
  expect(inBoth((text) => [say(text, 1), say(text, 2)])).toEqual([english, spanish].map((forms) => forms.split('|').map(withWords)));
});

const keptAside = (more: object) => (text: Texts) =>
  text.save.keptAside({ isNewer: false, file: 'F', ...more } as never);
const damaged = (place?: string) => (text: Texts) => text.sandbox.unopened({ problem: 'damaged', place } as never);

/** `^` and `$` mark the ends of a text. */
// biome-ignore format: one line for each case
test.each<[RegExp, RegExp, (text: Texts) => string]>([
  [/terminal:$/, /terminal:$/, (text) => text.attach.inTerminal(undefined, true)],
  [/terminal, with fish:$/, /terminal, con fish:$/, (text) => text.attach.inTerminal('fish', true)],
  [/^Or with fish/, /^O con fish/, (text) => text.attach.inTerminal('fish', false)],
  [/ 3 lines,/, / 3 líneas,/, (text) => text.copy.copied(3)],
  [/ web,/, / web,/, (text) => text.copy.copied('web')],
  [/is damaged.* F\.$/, /está dañado.* F\.$/, keptAside({})],
  [/newer version.* F\. .* M\. Wrong: P\.$/, /más nueva.* F\. .* M\. Incorrecto: P\.$/, keptAside({ isNewer: true, moment: 'M', place: 'P' })],
  [/our bug.* B\..* F$/, /error nuestro.* B\..* F$/, keptAside({ bug: 'B' })],
  [/our bug.* B\..* M\.$/, /error nuestro.* B\..* M\.$/, keptAside({ bug: 'B', moment: 'M' })],
  [/waits for a node: Pending\.$/, /esperando un nodo: Pending\.$/, (text) => text.words.pod('a', '', 'Pending', '')],
  [/on n1: Running, 1\/1 ready/, /en n1: Running, 1\/1 listo/, (text) => text.words.pod('a', 'n1', 'Running', '1/1')],
  [/: a\.$/, /: a\.$/, (text) => text.words.came('a', '')],
  [/: a, Pending/, /: a, Pending/, (text) => text.words.came('a', 'Pending')],
  [/a: back at work/, /a: vuelve a funcionar/, (text) => text.words.changed('a', 'down', '')],
  [/a: now down/, /a: ahora down/, (text) => text.words.changed('a', '', 'down')],
  [/a: no longer up, now down/, /a: ya no up, ahora down/, (text) => text.words.changed('a', 'up', 'down')],
  [/opens nano\.$/, /nano\.$/, (text) => text.exam.editor('nano')],
  [/^affinity$/, /^afinidad$/, (text) => text.glossary.nameOf('affinity')],
  [/not set$/, /sin definir$/, (text) => text.exam.context(1, '')],
  [/context prod$/, /contexto prod$/, (text) => text.exam.context(1, 'prod')],
  [/`n1`$/, /`n1`$/, (text) => text.exam.place(5, 'n1', '')],
  [/namespace `shop`$/, /namespace `shop`$/, (text) => text.exam.place(5, 'n1', 'shop')],
  [/^End the exam\?$/, /^¿Terminar el examen\?$/, (text) => text.exam.endAgain(0, 0, '')],
  [/: 1\. Flagged: 1\. F10 again/, /: 1\. Marcadas: 1\. Repite F10/, (text) => text.exam.endAgain(1, 1, 'F10')],
  [/reached/, /Alcanzaste/, (text) => text.exam.distance(0)],
  [/Close it\?$/, /¿Cerrarlo\?$/, (text) => text.exam.closeAgain('')],
  [/Esc again/, /Esc otra vez/, (text) => text.exam.closeAgain('Esc')],
  [/just now/, /hace un momento/, (text) => text.present.resume(1, 2, 'T', 0)],
  [/5 min ago/, /hace 5 min/, (text) => text.present.resume(1, 2, 'T', 5)],
  [/^Another version.*rewound\.$/, /^Otra versión.*atrás\.$/, (text) => text.sandbox.continued([])],
  [/too long.*: a, b\./, /demasiado larga.*: a, b\./, (text) => text.sandbox.continued(['a', 'b'], true)],
  [/some of it/, /le falta algo/, damaged()],
  [/seed is missing/, /seed falta/, damaged('seed')],
  [/no longer/, /ya no está/, (text) => text.xray.config.written('')],
  [/says 4$/, /ahora 4$/, (text) => text.xray.config.written('4')],
  [/n1\.$/, /n1\.$/, (text) => text.xray.decisions.makesRoom('n1', '')],
  [/n1: web/, /n1: .*web/, (text) => text.xray.decisions.makesRoom('n1', 'web')],
  [/none at all/, /ninguno/, (text) => text.onCluster.noContext('x', [])],
  [/has a, b/, /tiene a, b/, (text) => text.onCluster.noContext('x', ['a', 'b'])],
  [/does not find/, /no encuentra/, (text) => text.onCluster.otherContext('')],
  [/context "prod"/, /contexto "prod"/, (text) => text.onCluster.otherContext('prod')],
  [/from the list/, /de la lista/, (text) => text.page.noLesson('dsn', undefined)],
  [/mean “dns”/, /decir «dns»/, (text) => text.page.noLesson('dsn', 'dns')],
  [/paused/, /parado/, (text) => text.plain.clock('0:42', 10, true)],
  [/at 10×/, /a 10×/, (text) => text.plain.clock('0:42', 10, false)],
])('a text with optional parts matches %s and %s', (english, spanish, say) => {
  expect(inBoth(say)).toEqual([expect.stringMatching(english), expect.stringMatching(spanish)]);
});

// biome-ignore format: one line for each case
test.each<[string | undefined, Record<string, string>, Language | undefined, Language | undefined]>([
  ['es', { K8SD_LANG: 'en' }, 'en', 'es'],
  [undefined, { K8SD_LANG: 'en' }, 'es', 'en'],
  ['fr', {}, undefined, undefined],
  [undefined, { K8SD_LANG: '', LANG: 'en_US' }, 'es', 'es'],
  [undefined, { LC_ALL: 'es_MX', LC_MESSAGES: 'en_US', LANG: 'en_US' }, undefined, 'es'],
  [undefined, { LC_ALL: '', LC_MESSAGES: 'es', LANG: 'en_US' }, undefined, 'es'],
  [undefined, { LANGUAGE: 'fr:es:en', LANG: 'en_US' }, undefined, 'es'],
  [undefined, { LANGUAGE: 'es', LANG: 'C.UTF-8' }, undefined, 'en'],
  [undefined, { LANG: 'es_ES.UTF-8' }, undefined, 'es'],
  [undefined, {}, undefined, 'en'],
])('the flag %s, the environment %j and the last choice %s give %s', (flag, environment, chosen, language) => {
  expect(decideLanguage(flag, environment, chosen)).toBe(language);
});

test.each(['en', 'es'] as const)('the texts in %s know their language', (language) => {
  expect(textFor(language).language).toBe(language);
});

test('the first letter is capitalized, unless a number comes before it', () => {
  expect(['¿índice?', '10 s'].map(capitalized)).toEqual(['¿Índice?', '10 s']);
});
