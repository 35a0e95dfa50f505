/** Texts of the tutor in plain lines. They are separate from the others, because only that view loads them. */
const english = {
  intro:
    'Press Enter to begin. Or type a number to open a row, / and some words to search, b for the first list, s for a cluster of your own, i for an incident, p for a few tasks that find your level, x to break the cluster of a website and watch it, l for Spanish, q to quit.',
  group: { folded: 'Closed group', unfolded: 'Open group' },
  chooseTask: 'Type the number of a task to open its cluster again, or q to quit.',
  exam: (command: string) => `Quit with q, and run: npx k8s-descompuesto ${command} --screen-reader`,
  websiteKey: (offer: string) => `Type x to ${offer}.`,
  atPrompt: 'Type commands for the shell. The word help lists what else you can type.',
  fullHelp: ':text repeats the step, and :help all lists every word.',
  more: 'Only here: :text repeats the step, :goals tells how the goals stand, :changes lists what has changed, :quiet stops the reports of changes, :clock tells the time.',
  needsScreen: 'That needs the full screen. Here, share prints this moment as text.',
  unknown: (word: string) => `There is no ${word}. :help all lists what there is.`,
  goal: (state: string, goal: string) => `Goal, ${state}: ${goal}`,
  chosen: (option: number) => `You chose ${option}.`,
  takenBack: (remark: string) => `No longer true: ${remark}`,
  keep: (sentence: string) => `Remember: ${sentence}`,
  hasMore: 'Type more for history and real cases.',
  xray: (part: string, current: string) => `${part} is in state ${current}.`,
  clock: (time: string, speed: number, isPaused: boolean) =>
    `It is ${time}, ${isPaused ? 'paused' : `running at ${speed}×`}.`,
};

const spanish: typeof english = {
  intro:
    'Pulsa Enter para empezar. O escribe un número para abrir una fila, / y unas palabras para buscar, b para volver a la primera lista, s para un clúster propio, i para un incidente, p para unas tareas que averiguan tu nivel, x para romper el clúster de un sitio web y observarlo, l para inglés, q para salir.',
  group: { folded: 'Grupo cerrado', unfolded: 'Grupo abierto' },
  chooseTask: 'Escribe el número de una tarea para volver a abrir su clúster, o q para salir.',
  exam: (command) => `Sal con q y ejecuta: npx k8s-descompuesto ${command} --screen-reader`,
  websiteKey: (offer) => `Escribe x para ${offer}.`,
  atPrompt: 'Escribe comandos para la shell. La palabra ayuda dice qué más puedes escribir.',
  fullHelp: ':text repite el paso, y :ayuda todo muestra todas las palabras.',
  more: 'Solo aquí: :text repite el paso, :goals dice cómo van los objetivos, :changes dice qué cambió, :quiet calla los avisos de cambios, :clock da la hora.',
  needsScreen: 'Eso necesita la pantalla completa. Aquí, share imprime este momento como texto.',
  unknown: (word) => `No hay ${word}. Con :ayuda todo ves qué hay.`,
  goal: (state, goal) => `Objetivo, ${state}: ${goal}`,
  chosen: (option) => `Elegiste la ${option}.`,
  takenBack: (remark) => `Ya no es así: ${remark}`,
  keep: (sentence) => `Recuerda: ${sentence}`,
  hasMore: 'Escribe más para leer la historia y casos reales.',
  xray: (part, current) => `${part} está en el estado ${current}.`,
  clock: (time, speed, isPaused) => `Son las ${time}, ${isPaused ? 'parado' : `en marcha a ${speed}×`}.`,
};

export const plainTexts = { en: english, es: spanish } as const;
