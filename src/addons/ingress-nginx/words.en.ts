export const english = {
  bodyTooLarge: (ingress: string, bytes: string) =>
    `${ingress} has answered 413 to an upload of ${bytes} bytes. The annotation nginx.ingress.kubernetes.io/proxy-body-size sets the limit (default 1m).`,
};
