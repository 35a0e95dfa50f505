title: { en: Who did that?, es: ¿Quién hizo eso? }
skills: [components]
study: [press-enter]
minutes: 2
draw: { first: [SuccessfulCreate, ScalingReplicaSet], second: [Scheduled, Started] }
settle: 6s
setup: k create deployment <app> --image=nginx:1.27
picture: [api-server, deployment/<app>]
text:
  en: The Deployment `<app>` has just started. Its events, and those of its ReplicaSet and pod, name the component that reported them. Write each name to a file, as in `echo NAME > FILE`.
  es: El Deployment `<app>` acaba de arrancar. Sus eventos, y los de su ReplicaSet y su pod, nombran el componente que los emitió. Escribe cada nombre en un archivo, como en `echo NOMBRE > ARCHIVO`.
goals:
  first:
    en: "`/opt/first` names who reported `<first>`, as the event does."
    es: Que `/opt/first` nombre a quien emitió `<first>`, tal como lo hace el evento.
    check:
      succeeds: >-
        case <first> in Successful*) name=replicaset;; *) name=deployment;; esac;
        xargs < /opt/first | grep -qixE "$name[- ]controller"
      stableFor: 1s
  second:
    en: "`/opt/second` names who reported `<second>`."
    es: Que `/opt/second` nombre a quien emitió `<second>`.
    check:
      succeeds: >-
        case <second> in Started) name='kubelet(, node-1)?';; *) name='(default-|kube-)?scheduler';; esac;
        xargs < /opt/second | grep -qixE "$name"
      stableFor: 1s
hints:
  - { en: "`kubectl events` shows the object that each event is about.", es: "`kubectl events` muestra a qué objeto se refiere cada evento." }
  - { en: "`describe` that object by its full name, and read the column `From` of its events.", es: Mira ese objeto con `describe` y su nombre completo. Lee la columna `From` de sus eventos. }
solutions:
  - |
    kubectl describe deployment,replicaset,pod --show-events > described
    awk '$2 == "<first>" {print $4}' described > /opt/first
    awk '$2 == "<second>" {print $4}' described > /opt/second
decoys: [echo kubelet scheduler | tee /opt/first /opt/second]
note:
  en: The Deployment controller scales a ReplicaSet, whose controller creates the pod; both are in the controller manager. Then the scheduler picks a node, and its kubelet starts the container.
  es: El controlador de Deployments escala un ReplicaSet, cuyo controlador crea el pod; los dos están en el controller manager. Luego el scheduler elige un nodo, y su kubelet arranca el contenedor.
