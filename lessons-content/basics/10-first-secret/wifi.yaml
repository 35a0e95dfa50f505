apiVersion: v1
kind: Secret
metadata:
  name: wifi
data:
  password: bW9vbmxpZ2h0
