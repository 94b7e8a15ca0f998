# Dependabot proposes updates as pull requests. The small updates of Java libraries share one pull request.
version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /examples/*]
    schedule:
      interval: weekly
    commit-message:
      prefix: build
    groups:
      libraries:
        update-types: [minor, patch]
    ignore:
      - dependency-name: io.trivet:*
      # pom.xml says why these stay on their major versions.
      - dependency-name: io.fabric8:*
        update-types: ["version-update:semver-major"]
      - dependency-name: org.springframework*
        update-types: ["version-update:semver-major"]
      # pom.xml says why this release is skipped.
      - dependency-name: io.etcd:*
        versions: ["0.8.8"]
      # Another major version of PostgreSQL cannot open an existing DATA_DIR.
      - dependency-name: io.zonky.test.postgres:*
        update-types: ["version-update:semver-major"]

  - package-ecosystem: docker
    directory: /deploy
    schedule:
      interval: weekly
    commit-message:
      prefix: deploy

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    commit-message:
      prefix: ci

  - package-ecosystem: npm
    directory: /docs
    schedule:
      interval: weekly
    commit-message:
      prefix: docs

  - package-ecosystem: npm
    directory: /client/typescript
    schedule:
      interval: weekly
    commit-message:
      prefix: client
