# Gives the wifi a new password.
kubectl patch secret wifi -p '{"stringData":{"password":"sunrise"}}'
