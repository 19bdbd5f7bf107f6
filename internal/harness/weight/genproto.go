//go:build never

package weight

// This import keeps a requirement in go.mod, and no program links it. Through Pebble, Paxon would require a
// genproto from before that module was split. "go mod tidy" then finds gRPC's packages in two modules, and
// fails in every program that uses both Paxon and gRPC. The script .ci/tidy tries that.
import _ "google.golang.org/genproto/protobuf/field_mask"
