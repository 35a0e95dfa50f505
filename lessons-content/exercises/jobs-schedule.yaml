title: { en: Every day at the same time, es: Cada día a la misma hora }
skills: [jobs]
study: [first-job]
minutes: 1
draw: { hour: 13..23, minute: [10, 25, 40, 55] }
cluster: |
  workers: 1
  images:
    shop/cleanup:1.0: { logs: [removed 12 old carts], exits: { after: 2s } }
settle: 0s
picture: [cronjob/<task>]
text:
  en: The image `shop/cleanup:1.0` removes old shopping carts and then exits. Have a CronJob named `<task>` run it every day at <hour>:<minute>.
  es: La imagen `shop/cleanup:1.0` borra los carritos viejos y después termina. Haz que un CronJob llamado `<task>` la ejecute cada día a las <hour>:<minute>.
goals:
  scheduled:
    en: The CronJob `<task>` runs `shop/cleanup:1.0` daily at <hour>:<minute>.
    es: Que `<task>` ejecute `shop/cleanup:1.0` a diario a las <hour>:<minute>.
    check:
      like:
        target: cronjob/<task>
        has:
          spec:
            schedule: { $any: ["<minute> <hour> * * *", "<minute> <hour> */1 * *", "<minute> <hour> * * 0-6"] }
            suspend: { $not: true }
            jobTemplate: { spec: { template: { spec: { containers: [{ image: "shop/cleanup:1.0" }] } } } }
      stableFor: 1s
hints:
  - en: "`kubectl create cronjob` takes a name, `--image` and `--schedule`."
    es: "`kubectl create cronjob` recibe un nombre, `--image` y `--schedule`."
  - en: "A schedule has five parts, in quotes: minute, hour, day, month, weekday. `*` means every one."
    es: "Un horario tiene cinco partes, entre comillas: minuto, hora, día, mes y día de la semana. `*` significa todos."
solutions:
  - kubectl create cronjob <task> --image=shop/cleanup:1.0 --schedule='<minute> <hour> * * *'
alsoWrong: { "<minute> <hour> *": "<minute> * *" }
note:
  en: The minute comes before the hour. At that time the CronJob creates a Job, and the Job creates a pod.
  es: El minuto va antes que la hora. A esa hora el CronJob crea un Job, y el Job crea un pod.
