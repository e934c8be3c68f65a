# What Quantity.UnmarshalJSON and MarshalJSON of k8s.io/apimachinery/pkg/api/resource 0.36.3 make of
# quantities.
field: {apiVersion: v1, kind: ResourceQuota, at: spec/hard/cpu}
kept:
  '"10Gi "': 10Gi
  '"  10Gi"': 10Gi
  '"0"': "0"
  '"007"': "007"
  '"+5"': "+5"
  '"-1"': "-1"
  '"1.5"': 1500m
  '"1.500"': "1.500"
  '"1.50"': 1500m
  '"0.5Gi"': 512Mi
  '"1.Gi"': 1.Gi
  '"0.1Ki"': "102400m"
  '"1000"': 1k
  '"1000m"': "1"
  '"1024Mi"': 1Gi
  '"1025Mi"': 1025Mi
  '"2048Ki"': 2Mi
  '"8Ei"': "9223372036854775807"
  '"1e3"': "1e3"
  '"1E3"': "1E3"
  '"12e4"': "120e3"
  '"1n"': 1n
  '"0.1n"': 1n
  '"E"': "0"
  '"."': "0"
  '2147483648': "2147483648"
  '1000': 1k
  '1e3': "1e3"
  '1.50': 1500m
  '12345678901234567890': "12345678901234567890"
  '18446744073709551617': "18446744073709551617"
refused:
  '""': &format "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'"
  '" "': *format
  '"10Gi\n"': *format
  '"\t1"': *format
  '"1 Gi"': *format
  '"1.2.3"': *format
  '"one"': *format
  'true': *format
  '{}': *format
  '"1K"': &suffix unable to parse quantity's suffix
  '"1gi"': *format
  '"1ki"': *suffix
  '"1mi"': *suffix
  '"5-3"': *suffix
  '"1e"': *suffix
  '"1Gi5"': *suffix
  '"Ei"': unable to parse numeric part of quantity
  '".e-10"': unable to parse numeric part of quantity
