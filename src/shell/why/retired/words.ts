/** Advice that several tables give. */

export const noDockershim = {
  en: 'the kubelet talks to containerd or CRI-O by CRI',
  es: 'el kubelet habla con containerd o CRI-O por CRI',
};
export const externalCloud = {
  en: 'a separate cloud controller manager does it, and the kubelets get --cloud-provider=external',
  es: 'lo hace un cloud controller manager aparte, y los kubelets llevan --cloud-provider=external',
};
