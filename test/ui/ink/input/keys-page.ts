/** Writes the text of docs/KEYS.md and docs/KEYS.es.md from the tutor's words and the keymap. */

import type { Language } from '../../../../src/sim/lib/language.ts';
import { textFor } from '../../../../src/ui/tutor/app/text/text.ts';
import { type KeyContext, keymap } from '../../../../src/ui/tutor/app/views/keymap.ts';
import { POLICIES } from '../../../../src/ui/tutor/core/policy.ts';
import type { Screen } from '../../../../src/ui/tutor/core/screens.ts';
import { type Word, type WordCommand, words, wordsOf } from '../../../../src/ui/tutor/core/tutor-words.ts';

type Place = KeyContext | Screen | 'project';

/** Only the places whose id means nothing to a reader. */
const englishPlaces: Partial<Record<Place, string>> = {
  welcome: 'first screen',
  window: 'help, glossary',
  palette: 'search',
  xray: 'X-ray',
  replay: 'slow replay',
  presented: 'talk',
  talkParts: 'list of parts',
  improvising: 'shell of a talk',
  examStart: 'exam start',
  examResult: 'exam result',
};

const spanishPlaces: Record<Place, string> = {
  welcome: 'primera pantalla',
  list: 'lista',
  skills: 'habilidades',
  lesson: 'lección',
  project: 'proyecto',
  textPage: 'página de texto',
  sandbox: 'modo libre',
  talk: 'charla',
  prompt: 'línea de comandos',
  xray: 'radiografía',
  replay: 'repetición lenta',
  trace: 'traza',
  timeline: 'cronología',
  why: 'porqué',
  menu: 'menú',
  editor: 'editor',
  pager: 'paginador',
  window: 'ayuda, glosario',
  filter: 'filtro',
  palette: 'búsqueda',
  presented: 'charla',
  talkParts: 'lista de partes',
  improvising: 'terminal de una charla',
  examStart: 'inicio del examen',
  exam: 'examen',
  examResult: 'resultado del examen',
  anywhere: 'en todas partes',
};

const en = {
  top: '# Words and keys\n\n*[En español](KEYS.es.md)*\n\nThis page lists what you can type or press in the tutor. In a lesson you need only Enter, the digits and the words below. The other keys are short cuts.',
  basics: '## Enter and digits',
  words:
    '## Words\n\nA word is a command for the tutor itself. Type it at the prompt and press Enter; Tab completes it. The Spanish words always work too. A word may follow a shell command, as in `sleep 20; goal`.\nWords do not work inside a program such as `psql`, because that program gets every line. `help commands` lists the commands of the shell.\n\nThe last column names the modes in which a word works. [The manual](README.md) has a page for each. An exercise counts as a lesson here.',
  mouse:
    '## Mouse\n\nClick a command in the text to run it, an option to answer a question, or a component to look inside it. You can also click a row of a list, a tab, or a key in the bottom row. The wheel scrolls. In the sandbox, in some steps of a lesson and below a close-up, the row below the picture has controls, such as “power off node-1” or “add a pod”. A click on one runs a real command. `undo` takes it back, and so does the next key of a talk.',
  editor: `## The editor

\`kubectl edit\`, \`systemctl edit\` and \`nano FILE\` open the tutor's editor. Its keys are nano's:

| Key | What it does |
| --- | --- |
| Ctrl-S, Ctrl-O, or Esc and \`:w\` | save |
| Ctrl-X | leave |
| Ctrl-W | search; then Enter alone finds the next match, Ctrl-Y goes to the start of the file and Ctrl-V to its end |
| Ctrl-K Ctrl-U | cut a line, paste it |
| Ctrl-Z Ctrl-R | undo, redo |

Saving writes the file at once, and also saves your unfinished lesson or the sandbox.
\`kubectl edit\` and \`systemctl edit\` apply your changes when you leave the editor. If the tutor ends before that, the saved file stays in \`/tmp\` of the simulated machine.
The web page has [another editor](WEB.md#the-editor), with other keys.

### vi and your own editor

\`vi\` and \`vim\` open an editor of your real computer: the one in \`KUBE_EDITOR\` or \`EDITOR\`, or else its vi. \`kubectl edit\` does so too if you have set one of these variables, and in a practice exam if the computer has vi. There, \`export KUBE_EDITOR=nano\` brings back the tutor's editor.

The editor starts in a temporary folder, with a copy of the file. The cluster and an exam's clock keep running. When an exam's time is up, the editor is closed (on Windows, you close it), and a \`kubectl edit\` that was still open is not applied.

| You save with | The text goes |
| --- | --- |
| \`:w\` | into the simulated file, within a second |
| \`:w b.yaml\` | into the shell's simulated directory. If a different \`b.yaml\` is there, yours becomes \`b.yaml.mine-1\`. Links, binary files and files over 1 MiB stay in the temporary folder, and the tutor says so |
| \`:w ~/b.yaml\`, \`:w /tmp/b.yaml\` | onto your real disk; a new file appears in your home when the editor ends |

The editor and its shell reach no cluster, so \`:!kubectl apply -f %\` fails and says so. Save, leave the editor, and run the command in the tutor. The editor gets [a home like that of \`--run\`](USAGE.md#the-programs-home), with your settings but without your kubeconfigs. An editor that was already running, such as a window of VS Code, keeps its own access.

Of the simulated machine's \`~/.vimrc\`, vi gets only these \`set\` options, by their long or short names. The shell names everything else once. nvi and BusyBox's vi know fewer of them. Your real vimrc applies first, and modelines are off.

- On, or off with \`no\`: \`ai cuc cul et hls ic is lbr list nu paste rnu ru sc scs si sm smd sr sta vb wrap ws\`, and \`nocp\`
- With a value: \`bg bs cc ls mouse so sts sw ts tw\`

If the tutor is killed with \`kill -9\` meanwhile, you find the copy in a folder \`edit-…\` beside the progress file.`,
  taken:
    "F3 opens a search for actions, lessons, components and pods.\nVS Code's terminal keeps F1, F5, Ctrl-P and Ctrl-Q for itself, so use `help`, `hint`, ↑ and `quit` there.\nOn Linux and Windows it also keeps Ctrl-E, for which you can press End, and Ctrl-K. To cut with Ctrl-K, turn off its setting `terminal.integrated.allowChords`.",
  typing: "The prompt has bash's keys, such as Tab, Ctrl-R and Ctrl-W. The full `help` lists them.",
  pager:
    '`less`, `more` and PgUp open the [pager](TERMINAL.md#long-output). It has the keys of less: `h` lists them, and `q` goes back. You can type a number before a key: `40g` goes to line 40. If the command is still running, Ctrl-C stops it and leaves the pager open.',
  views: {
    home: '## First screen and lists\n\nThe first screen and the lists of lessons have no prompt, so each letter acts at once. In the terminal, letters that are no short cuts start a search.',
    skills: '## Skills\n\n`skills` shows your [skills](PRACTICE.md), grouped by area.',
    xray: '## X-ray\n\n`xray` [looks inside a component](USAGE.md#the-scene). The prompt stays below it, so letters go to the shell, and these keys work only while the line is empty.\n↑ recalls your last command. To move up in the X-ray instead, first press another of these keys, such as ↓.',
    trace:
      '## Trace\n\n`trace` lists the messages between the components.\n`>` lets time run until the next notable event, such as a pod that fails. `w` [looks for the cause](USAGE.md#ask-why) of a problem in the cluster.',
    timeline:
      '## Timeline\n\n`timeline` lets you look at an earlier moment of the cluster. A mark is a notable event, such as a command of yours or a pod that fails.\n`d` shows what has changed since the selected moment. `g` makes the cluster continue from that moment, and `B` returns to the history that you left.',
    shared: '## Menus, searches and other views\n\nThis table also has the keys that several views share.',
  },
  talks:
    '## Talks\n\nThese keys work while you [present a lesson](TALKS.md). A beat is what one press of Space shows, such as a slide or a command.\n\nWhile a command keeps running, such as `watch`, Ctrl-C stops it, and the key for the next beat stops it and goes on. In a demo, that key leaves it running in a second terminal, and Ctrl-C later stops the newest command there. In the shell, PgDn on an empty line returns to the script.',
  exam: '## Practice exam\n\nThese keys work before, during and after a [practice exam](EXAM.md).',
  head: { key: 'Key', word: 'Word', effect: 'What it does', where: 'Where' },
  placeName: (place: Place) => englishPlaces[place] ?? place,
};

const es: typeof en = {
  top: '# Palabras y teclas\n\n*[In English](KEYS.md)*\n\nEsta página reúne lo que puedes escribir o pulsar en el tutor. En una lección te bastan Enter, los dígitos y las palabras de abajo. Las demás teclas son atajos.',
  basics: '## Enter y dígitos',
  words:
    '## Palabras\n\nUna palabra es una orden para el propio tutor. Escríbela, con o sin tilde, y pulsa Enter; Tab la completa. Las palabras en inglés también funcionan siempre. Una palabra puede ir tras un comando de la shell, como en `sleep 20; objetivo`.\nLas palabras no funcionan dentro de un programa como `psql`, porque ese programa recibe todas las líneas. `help commands` lista los comandos de la shell.\n\nLa última columna dice en qué modos funciona cada palabra. [El manual](README.es.md) tiene una página para cada uno. Aquí un ejercicio cuenta como una lección.',
  mouse:
    '## Ratón\n\nHaz clic en un comando del texto para ejecutarlo, en una opción para responder a una pregunta, o en un componente para mirar dentro. También puedes hacer clic en una fila de una lista, en una pestaña o en una tecla de la última fila. La rueda desplaza. En el modo libre, en algunos pasos de una lección y bajo una vista de cerca, la fila bajo el dibujo tiene controles, como «apagar node-1» o «añadir un pod». Un clic en uno ejecuta un comando real. `deshacer` lo revierte, igual que la siguiente tecla de una charla.',
  editor: `## El editor

\`kubectl edit\`, \`systemctl edit\` y \`nano FILE\` abren el editor del tutor. Sus teclas son las de nano:

| Tecla | Qué hace |
| --- | --- |
| Ctrl-S, Ctrl-O, o Esc y \`:w\` | guardar |
| Ctrl-X | salir |
| Ctrl-W | buscar; luego, Enter sin escribir nada busca la siguiente coincidencia, Ctrl-Y va al principio del archivo y Ctrl-V al final |
| Ctrl-K Ctrl-U | cortar una línea, pegarla |
| Ctrl-Z Ctrl-R | deshacer, rehacer |

Al guardar, el archivo se escribe enseguida, y también se guarda tu lección sin terminar o el modo libre.
\`kubectl edit\` y \`systemctl edit\` aplican tus cambios cuando sales del editor. Si el tutor termina antes, el archivo guardado queda en el \`/tmp\` de la máquina simulada.
La página web tiene [otro editor](WEB.md#the-editor), con otras teclas.

### vi y tu propio editor

\`vi\` y \`vim\` abren un editor de tu equipo real: el de \`KUBE_EDITOR\` o \`EDITOR\` o, si no, su vi. \`kubectl edit\` también lo hace si definiste una de esas variables, y en un examen de práctica si el equipo tiene vi. Allí, \`export KUBE_EDITOR=nano\` recupera el editor del tutor.

El editor arranca en una carpeta temporal, con una copia del archivo. El clúster y el reloj de un examen siguen corriendo. Cuando se acaba el tiempo de un examen, el editor se cierra (en Windows lo cierras tú), y un \`kubectl edit\` que seguía abierto no se aplica.

| Guardas con | El texto va |
| --- | --- |
| \`:w\` | al archivo simulado, en menos de un segundo |
| \`:w b.yaml\` | al directorio simulado de la shell. Si allí hay un \`b.yaml\` distinto, el tuyo pasa a ser \`b.yaml.mine-1\`. Los enlaces, los binarios y los archivos de más de 1 MiB se quedan en la carpeta temporal, y el tutor lo dice |
| \`:w ~/b.yaml\`, \`:w /tmp/b.yaml\` | a tu disco real; un archivo nuevo aparece en tu carpeta personal cuando el editor termina |

El editor y su shell no llegan a ningún clúster, así que \`:!kubectl apply -f %\` falla y lo dice. Guarda, sal del editor y ejecuta el comando en el tutor. El editor recibe [una carpeta personal como la de \`--run\`](USAGE.es.md#la-carpeta-personal-del-programa), con tu configuración pero sin tus kubeconfigs. Un editor que ya estaba abierto, como una ventana de VS Code, conserva su propio acceso.

Del \`~/.vimrc\` de la máquina simulada, vi solo recibe estas opciones de \`set\`, con su nombre largo o corto. La shell nombra una vez todo lo demás. nvi y el vi de BusyBox conocen menos opciones. Tu vimrc real se aplica primero, y las modelines están desactivadas.

- Activadas, o desactivadas con \`no\`: \`ai cuc cul et hls ic is lbr list nu paste rnu ru sc scs si sm smd sr sta vb wrap ws\`, y \`nocp\`
- Con un valor: \`bg bs cc ls mouse so sts sw ts tw\`

Si mientras tanto el tutor muere por un \`kill -9\`, encontrarás la copia en una carpeta \`edit-…\` junto al archivo de progreso.`,
  taken:
    'F3 abre una búsqueda de acciones, lecciones, componentes y pods.\nLa terminal de VS Code se queda con F1, F5, Ctrl-P y Ctrl-Q, así que allí usa `ayuda`, `pista`, ↑ y `salir`.\nEn Linux y Windows también se queda con Ctrl-E, en cuyo lugar puedes pulsar Fin, y con Ctrl-K. Para cortar con Ctrl-K, desactiva su ajuste `terminal.integrated.allowChords`.',
  typing: 'La línea de comandos tiene las teclas de bash, como Tab, Ctrl-R y Ctrl-W. La `ayuda` completa las lista.',
  pager:
    '`less`, `more` y RePág abren el [paginador](TERMINAL.es.md#salidas-largas). Tiene las teclas de less: `h` las lista y `q` vuelve atrás. Puedes escribir un número antes de una tecla: `40g` va a la línea 40. Si el comando sigue en marcha, Ctrl-C lo detiene y deja abierto el paginador.',
  views: {
    home: '## Primera pantalla y listas\n\nLa primera pantalla y las listas de lecciones no tienen línea de comandos, así que cada letra actúa al instante. En la terminal, las letras que no son atajos inician una búsqueda.',
    skills: '## Habilidades\n\n`habilidades` muestra tus [habilidades](PRACTICE.es.md), agrupadas por área.',
    xray: '## Radiografía\n\n`radiografía` [mira dentro de un componente](USAGE.es.md#el-dibujo). La línea de comandos sigue debajo, así que las letras van a la shell, y estas teclas solo funcionan mientras la línea está vacía.\n↑ recupera tu último comando. Para subir dentro de la radiografía, pulsa antes otra de estas teclas, como ↓.',
    trace:
      '## Traza\n\n`traza` lista los mensajes entre los componentes.\n`>` deja correr el tiempo hasta el siguiente suceso destacado, como un pod que falla. `w` [busca la causa](USAGE.es.md#pregunta-por-qué) de un problema del clúster.',
    timeline:
      '## Cronología\n\n`cronología` te deja mirar un momento anterior del clúster. Una marca es un suceso destacado, como un comando tuyo o un pod que falla.\n`d` muestra qué cambió desde el momento seleccionado. `g` hace que el clúster siga desde ese momento, y `B` vuelve a la historia que dejaste.',
    shared: '## Menús, búsquedas y otras vistas\n\nEsta tabla también tiene las teclas que comparten varias vistas.',
  },
  talks:
    '## Charlas\n\nEstas teclas funcionan mientras [presentas una lección](TALKS.es.md). Cada vez que avanzas aparece una cosa, como una diapositiva o un comando.\n\nSi un comando sigue en marcha, como `watch`, Ctrl-C lo detiene, y la tecla de avanzar lo detiene y sigue adelante. En una demo, esa tecla lo deja en marcha en una segunda terminal, y después Ctrl-C detiene el comando más reciente de allí. En la terminal, AvPág en una línea vacía vuelve al guion.',
  exam: '## Examen de práctica\n\nEstas teclas funcionan antes, durante y después de un [examen de práctica](EXAM.es.md).',
  head: { key: 'Tecla', word: 'Palabra', effect: 'Qué hace', where: 'Dónde' },
  placeName: (place) => spanishPlaces[place],
};

const WITH_PROMPT = ['lesson', 'project', 'sandbox', 'talk', 'exam'] as const;
const AT_PROMPT: readonly KeyContext[] = ['prompt', 'replay', 'anywhere'];
const IN_TALK: readonly KeyContext[] = ['presented', 'talkParts', 'improvising'];
const AT_HOME: readonly KeyContext[] = ['welcome', 'list'];
/** Each has a section of its own. */
const VIEWS = ['skills', 'xray', 'trace', 'timeline'] as const;
const IN_EXAM: readonly KeyContext[] = ['examStart', 'exam', 'examResult'];

export function keysPage(language: Language): string {
  const text = textFor(language);
  const page = { en, es }[language];
  const { key, word, effect, where } = page.head;
  const wordRows = words.map(({ command, takes, ...names }: Word & { command: WordCommand }) => [
    `\`${names[language]}${takes ? ` ${text.help.takes[takes]}` : ''}\``,
    text.wordsAbout[command],
    modesOf(command).map(page.placeName).join(', '),
  ]);
  const keyTable = (isListed: (places: readonly KeyContext[]) => boolean) => {
    // The keymap repeats a key whose rank in the footer differs by screen. The page has one row for it.
    const placesByRow = new Map<string, readonly KeyContext[]>();
    for (const { keys, label, places, shown } of keymap.filter(({ places }) => isListed(places))) {
      const row = `${shown.includes('–') ? shown : named(keys)} | ${text.keys[label]}`;
      placesByRow.set(row, [...(placesByRow.get(row) ?? []), ...places]);
    }
    return table(
      [key, effect, where],
      [...placesByRow].map(([row, places]) => [row, places.map(page.placeName).join(', ')]),
    );
  };
  const keysOf = (place: KeyContext) =>
    table(
      [key, effect],
      keymap
        .filter(({ places }) => places.includes(place) && !isShared(places))
        .map(({ keys, label }) => [named(keys), text.keys[label]]),
    );
  return [
    page.top,
    page.basics,
    table([key, effect], text.help.basics),
    page.words,
    table([word, effect, where], wordRows),
    page.mouse,
    `## ${text.places.prompt}`,
    keyTable(([place]) => AT_PROMPT.includes(place!)),
    page.taken,
    `## ${text.help.editor}`,
    page.typing,
    page.editor,
    `## ${text.places.pager}`,
    page.pager,
    page.views.home,
    keyTable((places) => AT_HOME.includes(places[0]!) && !isShared(places)),
    ...VIEWS.flatMap((view) => [page.views[view], keysOf(view)]),
    page.views.shared,
    keyTable(isShared),
    page.talks,
    keyTable(([place]) => IN_TALK.includes(place!)),
    page.exam,
    keyTable(([place]) => IN_EXAM.includes(place!)),
    '<!-- `npm run generate` writes this page, with `test/ui/ink/input/keys-page.ts`. -->\n',
  ].join('\n\n');
}

function modesOf(command: WordCommand): readonly Place[] {
  const modes = WITH_PROMPT.filter((mode) => wordsOf(POLICIES[mode]).some((word) => word.command === command));
  return modes.length === WITH_PROMPT.length ? ['anywhere'] : modes;
}

/** Whether the other sections do not list a key for all of its places. */
function isShared(places: readonly KeyContext[]): boolean {
  if (['pager', ...AT_PROMPT, ...IN_TALK, ...IN_EXAM].includes(places[0]!)) return false;
  return places.some((place) => ![...AT_HOME, ...VIEWS].includes(place));
}

function named(keys: readonly string[]): string {
  return keys.map((name) => `\`${name}\``).join(' ');
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n');
}
