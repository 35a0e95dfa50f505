/** Commands that a sentence names in a code span. They may be only a beginning, or have placeholders such as `NAME`. */

const programs =
  /^(kubectl|kubeadm|helm|etcdctl|crictl|systemctl|journalctl|ssh|scp|curl|openssl|cat|cp|ls|head|tail|grep|diff|sed|sh|bash|ip|iptables|nft|sysctl|cloud|fault|why|explain) \S/;
/** A word in capitals, or several that are joined, as in `KEY=VALUE` and `'HOST/*=SERVICE:PORT'`. */
const placeholder = /(?<=^|[ =/])(?:\p{Lu}{2,}|'?\p{Lu}{2,}(?:[=:/*]+\p{Lu}{2,})+'?)(?= |$)/u;

export function isCommand(code: string): boolean {
  return programs.test(code) && !code.includes('…');
}

export function isPlaceholder(word: string): boolean {
  return placeholder.test(word);
}

/** @returns undefined if the command has no placeholder */
export function beforePlaceholder(command: string): string | undefined {
  const index = command.search(placeholder);
  return index < 0 ? undefined : command.slice(0, index);
}
