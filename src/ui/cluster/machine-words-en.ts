/** Texts about machines and their components. */
export const mapEnglish = {
  /** Translated states; all others are shown in Kubernetes' own terms. */
  states: {
    down: 'down',
    frozen: 'frozen',
    idle: 'idle',
    'not registered': 'not registered',
    'not yet': 'not yet',
    off: 'off',
    'powered off': 'powered off',
    refuses: 'refuses',
    running: 'running',
    serving: 'serving',
    starting: 'starting',
    up: 'up',
  } as Record<string, string>,
  alone: 'cut off',
  cut: (others: string) => `cut: ${others}`,
  slow: (other: string, ms: number) => `+${ms} ms: ${other}`,
  lossy: (other: string, percent: number) => `${percent} % lost: ${other}`,
};
