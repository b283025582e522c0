name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # It publishes nothing: the image and the chart are attached to the run.
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Check that the tag is the version of the package
        run: |
          version=$(jq -r .version package.json)
          echo "VERSION=$version" >>"$GITHUB_ENV"
          if [[ $GITHUB_REF_TYPE == tag && $GITHUB_REF_NAME != "v$version" ]]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has the version $version."
            exit 1
          fi
      - name: Build the image
        run: docker build -f deploy/Dockerfile --build-arg "QUORATE_COMMIT=${GITHUB_SHA::8}" -t "quorate:$VERSION" .
      - name: Check that it starts
        run: docker run --rm "quorate:$VERSION" --version
      - name: Write the image and the chart to files
        run: |
          helm package deploy/chart --destination release
          docker save "quorate:$VERSION" | gzip >"release/quorate-image-$VERSION.tar.gz"
        shell: bash
      - uses: actions/upload-artifact@v7
        with:
          name: quorate-${{ env.VERSION }}
          path: release
          if-no-files-found: error
