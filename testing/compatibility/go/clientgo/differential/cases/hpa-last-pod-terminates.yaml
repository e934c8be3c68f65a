# While the last pod terminates, the remaining metrics are of a pod that is gone, and the HPA scales to its minimum.
quiet: 1200ms
steps:
  - {"do":"create","kind":"Node","with":{"metadata":{"name":"$NS-a"},"status":{"allocatable":{"cpu":"4","memory":"8Gi","pods":"20"},"conditions":[{"status":"True","type":"Ready"}]}}}
  - {"do":"create","kind":"ConfigMap","with":{"metadata":{"name":"metrics"},"data":{"cpu.one":"105m","cpu.two":"80m"}}}
  - {"do":"create","kind":"Fleet","with":{"apiVersion":"example.com/v1","kind":"Fleet","metadata":{"name":"web"},"spec":{"replicas":2,"selector":"app=web"},"status":{"replicas":4}}}
  - {"do":"create","kind":"Pod","with":{"metadata":{"name":"one","labels":{"app":"web"}},"spec":{"containers":[{"name":"main","image":"app"}]}}}
  - {"do":"create","kind":"Pod","with":{"metadata":{"name":"two","labels":{"app":"web"}},"spec":{"containers":[{"name":"main","image":"app"}]}}}
  - {"do":"kubelet"}
  - {"do":"create","kind":"HorizontalPodAutoscaler","with":{"metadata":{"name":"web"},"spec":{"maxReplicas":3,"metrics":[{"type":"Resource","resource":{"name":"memory","target":{"type":"AverageValue","averageValue":"100Mi"}}},{"type":"ContainerResource","containerResource":{"container":"main","name":"cpu","target":{"type":"AverageValue","averageValue":"50m"}}}],"scaleTargetRef":{"apiVersion":"example.com/v1","kind":"Fleet","name":"web"}}}}
  - {"do":"delete","kind":"Pod","name":"one","with":{"gracePeriodSeconds":0}}
  - {"do":"delete","kind":"Pod","name":"two","with":{}}
  - {"do":"kubelet"}
