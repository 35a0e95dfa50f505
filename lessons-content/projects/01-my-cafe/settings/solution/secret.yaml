apiVersion: v1
data:
  DB_PASSWORD: ZXNwcmVzc28=
kind: Secret
metadata:
  name: cafe
