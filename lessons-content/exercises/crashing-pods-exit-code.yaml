title: { en: "Which exit code?", es: "¿Qué código de salida?" }
skills: [crashing-pods]
study: [exit-128]
draw: { command: ["[echo, <word>]", "[cat, <word>]", "[sh, -c, <word>]", "[<word>]"] }
setup: |
  cat > <app>.yaml <<EOF
  apiVersion: v1
  kind: Pod
  metadata:
    name: <app>
  spec:
    containers:
    - name: main
      image: busybox:1.37
      command: <command>
  EOF
settle: 0s
picture: [pod/<app>]
text:
  en: "The pod in `<app>.yaml` has the image `busybox:1.37` and `command: <command>`. The image has `sh`, `cat` and `echo`, but no program or file named `<word>`. With which exit code does the container end?"
  es: "El pod de `<app>.yaml` tiene la imagen `busybox:1.37` y `command: <command>`. La imagen tiene `sh`, `cat` y `echo`, pero ningún programa ni archivo llamado `<word>`. ¿Con qué código de salida termina el contenedor?"
options:
  done: { en: code 0, es: código 0, shows: "Exit Code:    0" }
  failed: { en: code 1, es: código 1, shows: "Exit Code:    1\n" }
  unknown: { en: code 127, es: código 127, shows: "Exit Code:    127" }
  unstarted: { en: code 128, es: código 128, shows: "Exit Code:    128" }
run:
  - kubectl apply -f <app>.yaml
  - sleep 8; kubectl describe pod <app> | grep -A 3 'Last State'
hints:
  - en: The first word of `command` is the program. Does it start? If so, does it succeed?
    es: La primera palabra de `command` es el programa. ¿Arranca? Y si arranca, ¿termina bien?
note:
  en: "0 is success, and 1 a program that failed. 127 is a shell that did not find a command, and 128 a program that could not be started. Here each leads to a restart."
  es: "0 es éxito, y 1, un programa que falló. 127 es una shell que no encontró un comando, y 128, un programa que no pudo arrancar. Aquí todos provocan un reinicio."
