apiVersion: example.com/v1
kind: Notice
metadata:
  name: sample
spec:
  text: Closed on Monday
