/** What the first screen says about the key that breaks its cluster. Each sentence fits one row of 80 columns. */

import type { Bilingual } from '../../../../sim/lib/language.ts';

const english = {
  preparing: 'Starting the website…',
  runs: (speed: number) => `Running at ${speed}× speed.`,
  press: (key: string, offer: string) => `Press ${key} to ${offer}.`,
  visitors: 'visitors',
  node: {
    break: 'switch a node off',
    broken: (node: string) => `${node} has no power: watch the visitor's requests until the cluster notices.`,
    fix: (node: string) => `switch ${node} on again`,
    fixed: (node: string) => `${node} has power again: watch it come back, and see where the pods run.`,
  },
  apiServer: {
    break: 'remove the API server',
    broken: () => 'The API server is removed: watch whether the visitor notices.',
    fix: () => 'put the API server back',
    fixed: () => 'The manifest is back: watch the API server start again.',
  },
};

export type WebsiteWords = typeof english;

const spanish: WebsiteWords = {
  preparing: 'Arrancando el sitio web…',
  runs: (speed) => `En marcha, a velocidad ${speed}×.`,
  press: (key, offer) => `Pulsa ${key} para ${offer}.`,
  visitors: 'visitas',
  node: {
    break: 'apagar un nodo',
    broken: (node) => `${node} no tiene corriente: mira las peticiones hasta que el clúster lo note.`,
    fix: (node) => `volver a encender ${node}`,
    fixed: (node) => `${node} ya tiene corriente: mira cómo vuelve y dónde corren los pods.`,
  },
  apiServer: {
    break: 'quitar el API server',
    broken: () => 'Quitaste el API server: mira si el visitante lo nota.',
    fix: () => 'volver a poner el API server',
    fixed: () => 'El manifiesto volvió a su sitio: mira cómo arranca de nuevo el API server.',
  },
};

export const websiteWords: Bilingual<WebsiteWords> = { en: english, es: spanish };
