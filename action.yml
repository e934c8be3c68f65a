name: Set up Binnacle
description: Downloads a release of Binnacle, and puts the binnacle command on the PATH.

inputs:
  version:
    description: The release, such as 0.4.0. Defaults to the tag of this action.
    default: ''
  maven:
    description: If true, also unpacks the Maven artifacts for tests and plugins into ~/.m2/repository.
    default: 'false'
  token:
    description: A token that can read the releases.
    default: ${{ github.token }}

runs:
  using: composite
  steps:
    - shell: bash
      env:
        GH_TOKEN: ${{ inputs.token }}
        GH_REPO: ${{ github.action_repository }}
        VERSION: ${{ inputs.version || github.action_ref }}
        MAVEN: ${{ inputs.maven }}
      run: '"$GITHUB_ACTION_PATH/distribution/archive/set-up-in-actions"'
