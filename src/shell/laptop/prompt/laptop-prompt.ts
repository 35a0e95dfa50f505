/** The first prompt, which is also shown until the shell is loaded. */
export const laptopPrompt = 'kubernetes-admin@laptop:~$ ';
