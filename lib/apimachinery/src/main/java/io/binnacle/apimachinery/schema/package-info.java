/// The schemas of the built-in kinds, generated from the Go types: fields, types, protobuf numbers,
/// patch strategies and list types. Decodes, normalizes and compares objects by them as Go's typed
/// structs would. Pure: functions of values to values.
@NullMarked
package io.binnacle.apimachinery.schema;

import org.jspecify.annotations.NullMarked;
