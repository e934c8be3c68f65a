# Source of the rules: ValidateSecret and ValidateSecretUpdate in pkg/apis/core/validation of
# Kubernetes 1.36.
base:
  apiVersion: v1
  kind: Secret
  metadata: {name: x, namespace: default}
  data: {a: AA==}
create:
- change: {}
- change: {/data/..: AA==}
  errors: ["data[..]: Invalid value: \"..\": must not be '..'"]
- change: {/type: kubernetes.io/tls}
  errors: ["data[tls.crt]: Required value", "data[tls.key]: Required value"]
- change: {/type: kubernetes.io/tls, /data: {tls.crt: AA==, tls.key: AA==}}
- change: {/type: kubernetes.io/basic-auth}
  errors: ["data[username]: Required value", "data[password]: Required value"]
- change: {/type: kubernetes.io/basic-auth, /data/password: AA==}
- change: {/type: kubernetes.io/ssh-auth}
  errors: ["data[ssh-privatekey]: Required value"]
- change: {/type: kubernetes.io/dockercfg}
  errors: ["data[.dockercfg]: Required value"]
- change: {/type: kubernetes.io/dockerconfigjson}
  errors: ["data[.dockerconfigjson]: Required value"]
- change: {/type: kubernetes.io/dockerconfigjson, /data: {.dockerconfigjson: eA==}}
  errors: ["data[.dockerconfigjson]: Invalid value: \"<secret contents redacted>\": invalid character 'x' looking for beginning of value"]
- change: {/type: kubernetes.io/dockerconfigjson, /data: {.dockerconfigjson: e30=}}
- change: {/type: kubernetes.io/service-account-token}
  errors: ["metadata.annotations[kubernetes.io/service-account.name]: Required value"]
- change: {/type: own/type}
update:
- change: {/type: other}
  errors: ["type: Invalid value: \"other\": field is immutable"]
- from: {/immutable: true}
  change: {/data/a: AQ==}
  errors: ["data: Forbidden: field is immutable when `immutable` is set"]
- from: {/immutable: true}
  change: {/immutable: null}
  errors: ["immutable: Forbidden: field is immutable when `immutable` is set"]
