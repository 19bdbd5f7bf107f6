package command

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
)

// Editors and shells on Windows save a text with a byte order mark, and with CRLF.
func TestAFileWithAByteOrderMarkGivesTheResultOfTheCleanOne(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		return string(text)
	}
	trace := read(tracedRun(t))
	marked := map[string]encoding.Encoding{
		"UTF-8":  unicode.UTF8BOM,
		"UTF-16": unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
	}
	for line, text := range map[string]string{
		"sim --replay":       read("../teach/testdata/counterexample.json"),
		"explore --schedule": read("../docs/trap1.txt"),
		"history check":      goodHistory,
		"history from-trace": trace,
		"draw --instance 1":  trace,
	} {
		file := filepath.Join(t.TempDir(), "file")
		run := func(content string) []any {
			require.NoError(t, os.WriteFile(file, []byte(content), 0o600))
			status, out, problems := command(t, append(strings.Fields(line), file)...)
			require.NotEmpty(t, out, "%s: %s", line, problems)
			return []any{status, out, problems}
		}
		clean := run(text)
		for name, saved := range marked {
			content, err := saved.NewEncoder().String(strings.ReplaceAll(text, "\n", "\r\n"))
			require.NoError(t, err)
			assert.Equal(t, clean, run(content), "%s, %s", line, name)
		}
	}
}
