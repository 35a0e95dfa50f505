/** The words that the site adds to the docs. `intro` and `firstSteps` are Markdown, with links from the docs' folder. */
const english = {
  start: 'Start here',
  readme: 'Install it',
  index: 'All pages',
  search: 'Search the docs',
  none: 'No page has all of these words.',
  failed: 'The search could not be loaded. Check your connection.',
  intro: `*[En español](index.es.html)*

This site runs a whole Kubernetes cluster, simulated in your browser. You type real commands such as \`kubectl\` and \`ssh\`, and watch what each component does.
There is nothing to install, and no account.`,
  firstSteps: `## In this browser

| to | do this |
|---|---|
| run a command | type it at the prompt, or tap it in the lesson's text |
| get unstuck | type \`hint\`; \`undo\` takes your last change back |
| look inside | choose a component in the picture |
| keep your progress | it stays in this browser. The menu exports it for another one |
| do more | see [keys, taps and files](usage.html#in-a-browser), or [run it in your terminal](readme.html) |`,
};

const spanish: typeof english = {
  start: 'Empieza aquí',
  readme: 'Instálalo',
  index: 'Índice',
  search: 'Buscar en el manual',
  none: 'Ninguna página tiene todas esas palabras.',
  failed: 'No se pudo cargar la búsqueda. Revisa tu conexión.',
  intro: `*[In English](index.html)*

En este sitio corre un clúster de Kubernetes entero, simulado en tu navegador. Escribes comandos reales, como \`kubectl\` y \`ssh\`, y ves qué hace cada componente.
No hay nada que instalar, ni hace falta una cuenta.`,
  firstSteps: `## En este navegador

| para | haz esto |
|---|---|
| ejecutar un comando | escríbelo en el prompt, o tócalo en el texto de la lección |
| salir de un atasco | escribe \`pista\`; \`deshacer\` revierte tu último cambio |
| mirar por dentro | elige un componente en el dibujo |
| conservar tu progreso | se queda en este navegador. El menú lo exporta para llevarlo a otro |
| ir más allá | mira [teclas, toques y archivos](usage.es.html#en-el-navegador), o [ejecútalo en tu terminal](readme.es.html) |`,
};

export const docsWords = { en: english, es: spanish } as const;
