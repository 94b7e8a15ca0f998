# Publishes the files that the tests have built. See docs/internals/releases.md.
name: release

on:
  push:
    tags: ["v*"]

permissions: {}

defaults:
  run:
    # This adds the option pipefail.
    shell: bash

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: The pom has the version of the tag
        run: |
          [[ $GITHUB_REF_NAME != *-SNAPSHOT ]]
          grep -Fx "  <version>${GITHUB_REF_NAME#v}</version>" pom.xml
      - name: The pom names this repository
        run: grep -F "<trivet.repository>$GITHUB_SERVER_URL/$GITHUB_REPOSITORY<" pom.xml

  test:
    needs: check
    permissions:
      contents: read
    uses: ./.github/workflows/test.yml

  image:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v5
        with:
          name: release
          path: target/release
      - uses: docker/setup-qemu-action@v3
      - uses: docker/setup-buildx-action@v3
      - env:
          TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          docker buildx build --push --platform linux/amd64,linux/arm64 --build-context archive=target/release \
            --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            --tag "ghcr.io/${GITHUB_REPOSITORY,,}:${GITHUB_REF_NAME#v}" --file deploy/Dockerfile .

  maven:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: maven-central
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: release
      - name: Sign
        env:
          KEY: ${{ secrets.SIGNING_KEY }}
          PASSPHRASE: ${{ secrets.SIGNING_PASSPHRASE }}
        run: |
          gpg --batch --import <<<"$KEY"
          for file in maven/io/trivet/*/*/*.{jar,pom}; do
            gpg --batch --pinentry-mode loopback --passphrase-fd 0 --armor --detach-sign "$file" <<<"$PASSPHRASE"
          done
          cd maven && zip -qr ../bundle.zip io
      - name: Upload
        env:
          LOGIN: ${{ secrets.CENTRAL_USERNAME }}:${{ secrets.CENTRAL_PASSWORD }}
        run: |
          curl --fail-with-body -sS --form bundle=@bundle.zip -H @- \
            "https://central.sonatype.com/api/v1/publisher/upload?name=trivet-$GITHUB_REF_NAME" \
            <<<"Authorization: Bearer $(printf %s "$LOGIN" | base64 -w 0)"

  files:
    needs: [image, maven]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: release
      - uses: actions/download-artifact@v5
        with:
          name: clients
      - run: sha256sum trivet[-_]client-* >>SHA256SUMS
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "Trivet ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)." \
            trivet* SHA256SUMS
