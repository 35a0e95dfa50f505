#!/usr/bin/env bash
. demo-magic.sh
p "A script makes a ConfigMap."
pe "kubectl create configmap scripted"
