name: Set up Maven
description: Puts the wrapper's Maven on the PATH, because a runner's own can be too old. Needs Java and the checkout.
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        echo "$(./mvnw --batch-mode --version | sed -n 's/^Maven home: //p')/bin" >> "$GITHUB_PATH"
