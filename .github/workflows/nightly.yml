# Runs `.ci/run full` every night, because a push proves only a sample of the content.
name: Nightly

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  stages:
    uses: ./.github/workflows/ci.yml
    with:
      full: true
