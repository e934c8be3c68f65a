apiVersion: apiserver.config.k8s.io/v1
kind: AdmissionConfiguration
plugins:
- name: EventRateLimit
  configuration:
    apiVersion: eventratelimit.admission.k8s.io/v1alpha1
    kind: Configuration
    limits:
    - {type: Namespace, qps: 1, burst: 1}
    - {type: SourceAndObject, qps: 1, burst: 1, cacheSize: 100}
    - {type: User, qps: 100, burst: 100}
    - {type: Server, qps: 100, burst: 100}
- name: ImagePolicyWebhook
  path: image-policy.yaml
