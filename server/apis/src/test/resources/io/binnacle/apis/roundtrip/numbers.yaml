# What kube-apiserver 1.36.3 takes for an integer of a Pod, and how it refuses the rest.
field: {apiVersion: v1, kind: Pod, at: spec/terminationGracePeriodSeconds}
kept:
  '30': "30"
refused:
  '30.0': "json: cannot unmarshal number 30.0 into Go struct field PodSpec.spec.terminationGracePeriodSeconds of type int64"
  '3e1': "json: cannot unmarshal number 3e1 into Go struct field PodSpec.spec.terminationGracePeriodSeconds of type int64"
  '12345678901234567890': "json: cannot unmarshal number 12345678901234567890 into Go struct field PodSpec.spec.terminationGracePeriodSeconds of type int64"
