package docs

import (
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var rewrite = flag.Bool("rewrite", false, "quote the code of docs/text.md anew")

// A quotation names a file and some of its declarations. A method may have its receiver, as in TOB.deliver.
var quotation = regexp.MustCompile(`(?s)(<!-- generated: (\S+) ([^\n]*) -->\n).*?<!-- end -->`)

func TestTheTextQuotesTheSource(t *testing.T) {
	text := fileText(t, "text.md")
	current := quotation.ReplaceAllStringFunc(text, func(old string) string {
		m := quotation.FindStringSubmatch(old)
		file, declared := m[2], declarations(t, "../"+m[2])
		var quoted []string
		for name := range strings.FieldsSeq(m[3]) {
			require.Contains(t, declared, name, file)
			quoted = append(quoted, declared[name])
		}
		return fmt.Sprintf("%s[%s](../%[2]s):\n\n```go\n%s\n```\n<!-- end -->", m[1], file,
			strings.Join(quoted, "\n\n"))
	})
	if *rewrite {
		require.NoError(t, os.WriteFile("text.md", []byte(current), 0o644))
		return
	}
	require.Equal(t, current, text, "run bash .ci/renew, and read the text around it")
	require.GreaterOrEqual(t, strings.Count(text, "\nfunc "), 30)
}

// declarations has the source of each type and function of a file, with its comment. The first of a name
// counts.
func declarations(t *testing.T, path string) map[string]string {
	t.Helper()
	source, positions := fileText(t, path), token.NewFileSet()
	file, err := parser.ParseFile(positions, path, source, parser.ParseComments)
	require.NoError(t, err)
	between := func(from, to token.Pos) string { return source[from-file.FileStart : to-file.FileStart] }
	all := map[string]string{}
	add := func(name string, comment *ast.CommentGroup, d ast.Decl) {
		from := d.Pos()
		if comment != nil {
			from = comment.Pos()
		}
		if all[name] == "" {
			all[name] = between(from, d.End())
		}
	}
	for _, d := range file.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			if add(d.Name.Name, d.Doc, d); d.Recv != nil {
				of := d.Recv.List[0].Type
				add(strings.TrimPrefix(between(of.Pos(), of.End()), "*")+"."+d.Name.Name, d.Doc, d)
			}
		case *ast.GenDecl:
			if spec, is := d.Specs[0].(*ast.TypeSpec); is {
				add(spec.Name.Name, d.Doc, d)
			}
		}
	}
	return all
}
