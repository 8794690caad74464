version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule: { interval: weekly }
    groups:
      # The packages that docs/HAZARDS.md names need a look at their internals, so each of them gets a pull request of its own.
      minor:
        update-types: [minor, patch]
        exclude-patterns: [fastify, nodemailer, undici, yaml, re2js, '@grpc/*', '@kubernetes/*', '@platformatic/*', '@opentelemetry/*']
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
  - package-ecosystem: docker
    directory: /
    schedule: { interval: weekly }
    # The image keeps the major version of Node.js that package.json requires.
    ignore: [{ dependency-name: node, update-types: ['version-update:semver-major'] }]
  - package-ecosystem: docker-compose
    directory: /
    schedule: { interval: monthly }
