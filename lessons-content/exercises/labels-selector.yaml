title: { en: "How many does it find?", es: "¿Cuántos encuentra?" }
skills: [labels]
study: [first-labels]
draw: { selector: ["app=<app>,env=prod", "app=<other>,env=test", "app=<app>,env=test", env=prod] }
setup: |
  k run <first> --image=nginx:1.27 --labels=app=<app>,env=prod
  k run <second> --image=nginx:1.27 --labels=app=<app>,env=test
  k run <third> --image=nginx:1.27 --labels=app=<other>,env=prod
settle: 5s
picture: [labels]
text:
  en: There are three pods. One has the labels `app=<app>,env=prod`, one `app=<app>,env=test`, and one `app=<other>,env=prod`. How many does the selector `<selector>` find?
  es: Hay tres pods. Uno tiene las etiquetas `app=<app>,env=prod`, otro `app=<app>,env=test` y otro `app=<other>,env=prod`. ¿Cuántos encuentra el selector `<selector>`?
options:
  zero: { en: no pods, es: ningún pod, shows: "pods: 0" }
  one: { en: one pod, es: un pod, shows: "pods: 1" }
  two: { en: two pods, es: dos pods, shows: "pods: 2" }
  three: { en: three pods, es: tres pods, shows: "pods: 3" }
run:
  - kubectl get pods -l <selector> --show-labels
  - "echo pods: $(kubectl get pods -l <selector> -o name | wc -l)"
hints:
  - en: In a selector, a comma means “and”.
    es: En un selector, una coma significa «y».
note:
  en: A pod must have every label that the selector names. Its other labels do not matter.
  es: Un pod debe tener todas las etiquetas que nombra el selector. Sus otras etiquetas no importan.
