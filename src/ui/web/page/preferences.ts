/** Small settings of this browser. Browsers may forbid storage, for example in a frame; the page then works without them. */
type Preference = 'export-advice' | 'key' | 'language' | 'learner' | 'screen' | 'seat';

export function preference(name: Preference): string | undefined {
  try {
    return localStorage.getItem(`k8s-descompuesto.${name}`) ?? undefined;
  } catch {
    return undefined;
  }
}

export function setPreference(name: Preference, value: string): void {
  try {
    localStorage.setItem(`k8s-descompuesto.${name}`, value);
  } catch {
    // The setting lasts for this visit.
  }
}
