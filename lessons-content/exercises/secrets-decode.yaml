title: { en: A forgotten password, es: Una contraseña olvidada }
skills: [secrets]
study: [first-secret]
minutes: 1
find: [<encoded>]
draw: { encoded: [cmVkLWtldHRsZS00, b2xkLWxhZGRlci03, d2V0LXBlbmNpbC0y, YmlnLXdpbmRvdy05, aG90LWJ1dHRvbi01, ZHJ5LWNhcnBldC0z] }
setup: k create secret generic <secret> --from-literal=user=<user> --from-literal=password=$(echo <encoded> | base64 -d)
settle: 1s
picture: [secret/<secret>]
text:
  en: Nobody remembers the password of the user `<user>`, but it is in the Secret `<secret>`. Read it.
  es: Nadie recuerda la contraseña del usuario `<user>`, pero está en el Secret `<secret>`. Léela.
goals:
  written:
    en: The file `answer.txt` holds the password, in plain text.
    es: La contraseña, en texto claro, en el archivo `answer.txt`.
    check:
      # Every password has a dash.
      file: { host: laptop, path: /root/answer.txt, has: "-" }
      and: [{ succeeds: grep -qx "$(echo <encoded> | base64 -d)" /root/answer.txt }]
      stableFor: 0s
hints:
  - en: "`kubectl get` with `-o yaml` shows the values of a Secret, in base64."
    es: "`kubectl get` con `-o yaml` muestra los valores de un Secret, en base64."
  - en: Pass the value to `base64 -d` with `echo` and `|`. `> answer.txt` saves the result.
    es: Pasa el valor a `base64 -d` con `echo` y `|`. `> answer.txt` guarda el resultado.
solutions:
  - |
    kubectl get secret <secret> -o yaml
    echo <encoded> | base64 -d > answer.txt
alsoWrong: { " | base64 -d": "" }
note:
  en: base64 needs no key. Whoever may read a Secret can read its passwords.
  es: base64 no necesita clave. Quien puede leer un Secret puede leer sus contraseñas.
