package strict_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/strict"
	"paxon/register"
)

func TestEachChangeChangesTheDigest(t *testing.T) {
	type entry struct {
		Number  uint8
		Balance int
		Voted   bool
		Name    string
		Bytes   []byte
	}
	for name, change := range map[string]func(e *entry){
		"unsigned":   func(e *entry) { e.Number++ },
		"signed":     func(e *entry) { e.Balance-- },
		"bool":       func(e *entry) { e.Voted = true },
		"string":     func(e *entry) { e.Name = "b" },
		"first byte": func(e *entry) { e.Bytes[0]++ },
		"last byte":  func(e *entry) { e.Bytes[8]++ },
	} {
		message := struct{ Entries []entry }{[]entry{{Name: "a", Bytes: make([]byte, 9)}}}
		sent := strict.Digest(message)
		require.Equal(t, sent, strict.Digest(strict.Copy(message)))
		change(&message.Entries[0])
		require.NotEqual(t, sent, strict.Digest(message), name)
	}
	require.Zero(t, strict.Digest(register.Write{Value: register.Value("a")}))
}
