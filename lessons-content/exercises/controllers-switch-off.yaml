title: { en: Switch one controller off, es: Desactivar un controlador }
skills: [controllers]
study: [new-namespace]
minutes: 2
draw: { kind: [cronjob, statefulset, job] }
settle: 0s
picture: [control-plane]
text:
  en: During a migration, the `<kind>-controller` must not act. Switch it off in the controller manager on `cp-1`. Its flag `--controllers` chooses which ones run.
  es: Durante una migración, el `<kind>-controller` no debe actuar. Desactívalo en el controller manager de `cp-1`. Su flag `--controllers` elige cuáles se ejecutan.
goals:
  disabled:
    en: The controller manager runs with all its default controllers, except the `<kind>-controller`.
    es: Que el controller manager corra con todos sus controladores por defecto, salvo `<kind>-controller`.
    check:
      like:
        target: pod/kube-system/kube-controller-manager-cp-1
        ready: true
        has: { spec: { containers: [{ command: [{ $any: [{ $has: ",-<kind>" }, { $has: "=-<kind>" }] }] }] } }
      and:
        - like: { target: pod/kube-system/kube-controller-manager-cp-1, has: { spec: { containers: [{ command: [{ $has: "*" }] }] } } }
        - process: { process: cp-1/kube-controller-manager }
        - succeeds: >-
            [ $(kubectl -n kube-system get pod kube-controller-manager-cp-1 -o yaml | grep controllers= | grep -o '[,=]-' | wc -l) = 1 ]
hints:
  - { en: The controller manager is a static pod. Look at `--controllers` in its file in `/etc/kubernetes/manifests`., es: El controller manager es un static pod. Mira `--controllers` en su archivo de `/etc/kubernetes/manifests`. }
  - { en: "In that list, `*` stands for the default controllers, and a `-` before a name switches one off.", es: "En esa lista, `*` son los controladores por defecto, y un `-` delante de un nombre desactiva uno." }
solutions:
  - ssh cp-1 sed -i s/tokencleaner/tokencleaner,-<kind>-controller/ /etc/kubernetes/manifests/kube-controller-manager.yaml
alsoWrong: { ",-<kind>": ",<kind>" }
note:
  en: The API server still accepts objects of that kind, and no error says that nobody acts on them. Their existing pods keep running.
  es: El API server sigue aceptando objetos de ese tipo, y ningún error avisa de que nadie los atiende. Sus pods existentes siguen corriendo.
