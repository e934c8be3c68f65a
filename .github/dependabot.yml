# Go modules and the JavaScript, Python and Rust clients in testing/compatibility are left out: they match the
# Kubernetes and etcd releases that Binnacle implements, or are older clients on purpose.
version: 2
updates:
  - package-ecosystem: maven
    directories: ['/', '/examples/*']
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    open-pull-requests-limit: 10
    groups:
      jetty:
        patterns: ['org.eclipse.jetty*', 'io.javalin*']
      bouncy-castle:
        patterns: ['org.bouncycastle:*']
      # Update testing/compatibility/page/package.json to the same versions.
      dashboard:
        patterns: ['org.webjars*']
      grpc:
        patterns: ['io.grpc:*', 'io.netty:*']
      maven-plugins:
        patterns: ['org.apache.maven.plugins:*', 'org.codehaus.mojo:*']
    # The POMs give the reason for each pin.
    ignore:
      - dependency-name: com.h2database:h2
        versions: ['>= 2.5']
      - dependency-name: dev.cel:*
        versions: ['>= 0.15']
      - dependency-name: com.google.protobuf:*
      - dependency-name: com.google.guava:guava
      - dependency-name: io.prometheus:*
      - dependency-name: org.apache.ratis:*
      - dependency-name: io.vertx:*
      - dependency-name: io.binnacle:*
      # The test kits must keep working in projects that use JUnit 5.
      - dependency-name: org.junit*
        update-types: ['version-update:semver-major']

  - package-ecosystem: github-actions
    directories: ['/', '/.github/actions/*']
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ['*']

  - package-ecosystem: npm
    directory: /testing/compatibility/page
    schedule:
      interval: monthly
    groups:
      browser-tools:
        patterns: ['*']
    # These provide the types of the libraries in the jar, so they follow the WebJars in server/dashboard.
    ignore:
      - dependency-name: diff
      - dependency-name: htm
      - dependency-name: preact
      - dependency-name: uplot

  - package-ecosystem: pip
    directory: /testing/build-tools/linters
    schedule:
      interval: monthly
    groups:
      linters:
        patterns: ['*']
