apiVersion: v2
name: site
description: A page of Cafe Luna
version: 1.0.0
