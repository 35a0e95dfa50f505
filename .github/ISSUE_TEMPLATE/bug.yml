name: Bug report · Informe de un error
description: The tutor fails, a lesson is wrong, or the cluster behaves differently from Kubernetes.
body:
  - type: markdown
    attributes:
      value: |
        Write in English or in Spanish. Puedes escribir en español.

        **Do not report a security hole here**, because issues are public. SECURITY.md, under this repository's tab **Security**, says how to report it privately.
  - type: textarea
    id: happened
    attributes:
      label: What did you do, and what happened? · ¿Qué hiciste y qué pasó?
      description: Name the lesson or the command line. Paste what you typed and what was printed, with the whole message if the program crashed.
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What did you expect? · ¿Qué esperabas?
      description: If a real cluster behaves differently, paste its output and say which version of Kubernetes it runs.
    validations:
      required: true
  - type: textarea
    id: shared-text
    attributes:
      label: Shared text · Texto compartido
      description: |
        The shared text lets us open your cluster as it was when the bug appeared. Skip it if the bug has nothing to do with a cluster.

        - **In the terminal:** type `share` at the tutor's prompt. It prints a text that begins with `k8sd`. Then type `copy` to copy it.
        - **On the web page:** open **Menu**, then **More**, and choose **Link to this moment** (Menú, Más, Enlace a este momento).

        If it is too long for this field, attach it as a `.txt` file.

        **Everyone can read it.** It contains the whole simulated cluster with its Secrets, your commands that changed it, and the files on its machines.
        That includes a copy of a real cluster that you gave with `--cluster`, and the files of `--files` that `share` names. Hidden and git-ignored files are left out, but `share` asks first if a command has used one. Do not paste it if any of that is private.
  - type: input
    id: version
    attributes:
      label: Version · Versión
      description: The output of `npx k8s-descompuesto --version`, or the address of the web page.
    validations:
      required: true
  - type: textarea
    id: system
    attributes:
      label: System · Sistema
      description: Your operating system, and your terminal or browser. For trouble with characters, colours or keys, paste the output of `npx k8s-descompuesto doctor`.
