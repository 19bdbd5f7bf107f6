package api

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
)

// A key that is misspelt on one side would leave the field of the client at zero, without an error.
func TestAStatusHasEachFieldThatAClientReads(t *testing.T) {
	requireFields(t, "status", reflect.TypeFor[client.Status](), reflect.TypeFor[status]())
}

// requireFields demands that one type writes each key of JSON that another one reads, as the same kind.
func requireFields(t *testing.T, path string, read, written reflect.Type) {
	t.Helper()
	require.NotNil(t, written, "%s is never written", path)
	require.Equal(t, read.Kind(), written.Kind(), path)
	switch read.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array:
		requireFields(t, path, read.Elem(), written.Elem())
	case reflect.Struct:
		key := func(f reflect.StructField) string { return strings.Split(f.Tag.Get("json"), ",")[0] }
		types := map[string]reflect.Type{"-": reflect.TypeFor[json.RawMessage]()} // Status.Raw.
		for f := range written.Fields() {
			types[key(f)] = f.Type
		}
		for f := range read.Fields() {
			requireFields(t, path+"."+key(f), f.Type, types[key(f)])
		}
	default:
	}
}
