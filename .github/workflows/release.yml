# Publishes a tagged version to npm and its site to GitHub Pages. docs/RELEASING.md lists the settings that this needs.
# npm trusts this workflow by the name of its file, so do not rename it.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions: {}

concurrency:
  group: release

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
      pages: read
    outputs:
      site: ${{ steps.pages.outputs.base_url }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: .ci/check-tag "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      # It fails if GitHub Pages is switched off.
      - id: pages
        uses: actions/configure-pages@v6

  stages:
    needs: check
    permissions:
      contents: read
    uses: ./.github/workflows/ci.yml
    with:
      full: true

  # The code of dependencies runs here, so this job has no right to publish.
  build:
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          package-manager-cache: false
      - run: npm ci --ignore-scripts
      - run: npm run build
      - run: npm pack --ignore-scripts
      - run: node bin/k8s-descompuesto.cjs web --out "$RUNNER_TEMP/site" --link "$SITE/"
        env:
          SITE: ${{ needs.check.outputs.site }}
      - uses: actions/upload-artifact@v7
        with:
          name: tarball
          path: k8s-descompuesto-*.tgz
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ runner.temp }}/site
          # The default of one day is short for correcting a setting and running a failed job again.
          retention-days: 7

  npm:
    needs: [stages, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      id-token: write
    steps:
      # Trusted publishing needs npm 11.5.1 or newer, which Node 24 has.
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          registry-url: https://registry.npmjs.org
          package-manager-cache: false
      - uses: actions/download-artifact@v8
        with:
          name: tarball
      # The owner publishes the first version by hand, because npm trusts a workflow only for a package that exists.
      - name: Publish, unless npm already has this version
        run: |
          version=${GITHUB_REF_NAME#v}
          if [ "$(npm view "k8s-descompuesto@$version" version --userconfig /dev/null 2>/dev/null)" = "$version" ]; then
            echo "::notice::npm already has version $version, so this run does not publish it."
          else
            npm publish "./k8s-descompuesto-$version.tgz" --provenance --access public
          fi

  site:
    needs: npm
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
