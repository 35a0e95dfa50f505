/** The first prompt, which is also shown until the shell is loaded. */
export const laptopPrompt = 'kubernetes-admin@laptop:~$ ';

/** Where a new shell is. */
export const laptopPlace = { user: 'kubernetes-admin', host: 'laptop', directory: '/root' };
